package dev.attune.services.node.upgrade;

import dev.attune.access.ClaimPatterns;
import dev.attune.access.FilePermissions;
import dev.attune.access.Grant;
import dev.attune.access.Verb;
import dev.attune.config.release.FileKeys;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.kv.Operation;
import dev.attune.services.auth.StoredGrants;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.base.problems.ProblemScope;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Keeps grants from opening overlays. Below level 2, {@code prod/orders/east/*} named only the folder {@code east}. No pattern says that
 * today, so a grant that would reach another existing file is replaced by grants on the names of the files that it covered.
 */
final class FolderGrantStep implements MigrationStep {
    // Matches no valid name. Without any grant, a scoped token would read as a monitor, and a delegated one would
    // belong to no team.
    private static final String NO_FILE = "(none)";
    private static final int KEYS_PER_READ = 1_000;

    @Override
    public void run(Migration migration) {
        if (migration.level() >= 2) return;
        List<StoredGrants> holders = new ArrayList<>();
        StoredGrants.forEach(migration.store(), migration.audit().millis(), each -> {
            if (each.grants().stream().anyMatch(FolderGrantStep::mayNameOverlay)) holders.add(each);
        });
        if (holders.isEmpty()) return;
        List<Coordinate> files = listFiles(migration.store());
        for (StoredGrants each : holders) narrow(migration, each, files);
    }

    /** Includes deleted files, because their history can be read. */
    private static List<Coordinate> listFiles(KeyspaceClient store) {
        List<Coordinate> files = new ArrayList<>();
        KeyRange rest = FileKeys.all();
        while (true) {
            Operation.Range keys =
                    Operation.Range.of(rest).withView(Operation.View.KEYS_ONLY).withLimit(KEYS_PER_READ);
            List<KeyValue> page = store.found(keys, ReadLevel.LINEARIZABLE).keyValues();
            for (KeyValue each : page) {
                FileKeys.Address address = FileKeys.parse(each.key());
                if (address.release() == 0) files.add(address.file());
            }
            if (page.size() < KEYS_PER_READ) return files;
            rest = new KeyRange(page.get(KEYS_PER_READ - 1).key().concat(Bytes.utf8("\0")), rest.end());
        }
    }

    private static void narrow(Migration migration, StoredGrants holder, List<Coordinate> files) {
        FilePermissions before = FilePermissions.of(holder.role()).with(holder.grants());
        List<Grant> widening = holder.grants().stream()
                .filter(each -> widens(each, before, files))
                .toList();
        if (widening.isEmpty()) return;
        List<Grant> kept = new ArrayList<>(holder.grants());
        kept.removeAll(widening);
        List<Grant> added = widening.stream()
                .flatMap(each -> listNamedFiles(each, files))
                .distinct()
                .filter(each -> !kept.contains(each) && !widens(each, before, files))
                .limit(Math.max(0, holder.grantsMax() - kept.size()))
                .toList();
        kept.addAll(added);
        Grant first = widening.get(0);
        if (kept.isEmpty()) kept.add(new Grant(first.environment(), first.application(), NO_FILE, first.verbs()));

        String what = "The " + holder.holder() + " has lost " + describe(widening)
                + ", which named only a folder, and would now also open an overlay.";
        if (!added.isEmpty()) what += " For the folder's files, it now has " + describe(added) + ".";
        migration.apply(
                new UpgradeNote(
                        ProblemScope.ADMINISTRATORS,
                        holder.holder(),
                        what,
                        "To grant both the folder and the overlay, run: " + holder.command()),
                holder.unchanged(),
                holder.replace().apply(kept, holder.groups()));
    }

    private static boolean mayNameOverlay(Grant grant) {
        int slash = grant.file().indexOf('/');
        return slash > 0 && slash < grant.file().length() - 1 && grant.file().lastIndexOf('*', slash) < 0;
    }

    /** Returns whether a grant allows something on a file of an overlay that the names of the files did not. */
    private static boolean widens(Grant grant, FilePermissions before, List<Coordinate> files) {
        if (!mayNameOverlay(grant)) return false;
        String[] patterns = grant.file().split("/", 2);
        Grant overlays = withAnyClaims(grant, patterns[0]);
        Grant names = withAnyClaims(grant, patterns[1]);
        FilePermissions verbs = new FilePermissions(List.of(Grant.everywhere(grant.verbs())));
        return files.stream()
                .filter(file -> overlays.covers(file.environment(), file.application(), file.cluster())
                        && names.covers(file.environment(), file.application(), file.file()))
                .anyMatch(file -> Stream.of(Verb.values())
                        .anyMatch(verb -> verbs.allows(verb, file)
                                && !before.allows(verb, file.environment(), file.application(), file.file())));
    }

    /** Returns a grant for each file in the folder. If a claim selects the files, their names would open them to other workloads. */
    private static Stream<Grant> listNamedFiles(Grant grant, List<Coordinate> files) {
        if (!ClaimPatterns.listPlaceholders(grant.file()).isEmpty()) return Stream.empty();
        Grant folder = withAnyClaims(grant, grant.file());
        return files.stream()
                .filter(file -> folder.covers(file.environment(), file.application(), file.file()))
                .map(file -> new Grant(grant.environment(), grant.application(), file.file(), grant.verbs()));
    }

    /** Returns a grant with another pattern of files, in which the placeholders of a trust rule match every name. */
    private static Grant withAnyClaims(Grant grant, String file) {
        Map<String, String> any = new HashMap<>();
        ClaimPatterns.listPlaceholders(grant.describeFiles()).forEach(each -> any.put(each, "*"));
        return new Grant(
                ClaimPatterns.fill(grant.environment(), any),
                ClaimPatterns.fill(grant.application(), any),
                ClaimPatterns.fill(file, any),
                grant.verbs());
    }

    private static String describe(List<Grant> grants) {
        return grants.stream().map(Grant::describe).collect(Collectors.joining(" and "));
    }
}
