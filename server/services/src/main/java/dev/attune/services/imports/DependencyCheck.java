package dev.attune.services.imports;

import dev.attune.api.warnings.WarningCode;
import dev.attune.config.release.FileKeys;
import dev.attune.config.release.Lookup;
import dev.attune.config.release.Pointer;
import dev.attune.config.release.StoredRelease;
import dev.attune.config.resolve.FileName;
import dev.attune.config.settings.FileSettings;
import dev.attune.http.Accidents;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import dev.attune.model.kv.KeyValue;
import dev.attune.services.files.CatalogReader;
import dev.attune.services.files.FileSnapshot;
import dev.attune.services.keyspace.KeyspaceClient;
import dev.attune.services.keyspace.ReadLevel;
import dev.attune.services.keyspace.Transactions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Finds writes that leave a file without its import or schema. Each check refuses such a write as an accident,
 * and returns a note if it is forced or accepted. Thread-safe; blocks.
 */
public final class DependencyCheck {
    private static final int NAMED_MAX = 5;

    private final KeyspaceClient reads;
    private final Coordinate file;
    private final boolean force;

    public DependencyCheck(KeyspaceClient reads, Coordinate file, boolean force) {
        this.reads = reads;
        this.file = file;
        this.force = force;
    }

    /** Checks whether the file is the schema of a current file that finds it in no other overlay. */
    public Optional<String> checkDeletion() {
        List<KeyValue> settings =
                reads.range(FileSettings.all(file.environment(), file.application()), ReadLevel.LINEARIZABLE);
        Set<String> names = settings.stream()
                .filter(each -> FileSettings.decode(each.value()).schema().equals(file.file()))
                .map(each -> FileSettings.file(each.key()).file())
                .collect(Collectors.toSet());
        if (names.isEmpty()) return Optional.empty();
        List<Coordinate> current = listCurrentFiles();
        return report(
                current.stream()
                        .filter(each -> names.contains(each.file()) && losesSchema(each, current))
                        .toList(),
                users -> file + " is the schema of " + users + ", which cannot be released without it");
    }

    private List<Coordinate> listCurrentFiles() {
        return new CatalogReader(reads).listFiles(file.environment(), file.application(), ReadLevel.LINEARIZABLE);
    }

    private boolean losesSchema(Coordinate user, List<Coordinate> current) {
        return Lookup.order(user.cluster(), "").stream()
                .map(cluster -> new Coordinate(file.environment(), file.application(), cluster, file.file()))
                .filter(current::contains)
                .toList()
                .equals(List.of(file));
    }

    /** Checks whether these settings make a file private that other applications import. */
    public Optional<String> checkSettings(FileSettings wanted) {
        String own = file.environment() + "/" + file.application() + "/";
        Set<String> found = new Transactions(reads).run(view -> {
            FileSnapshot snapshot = FileSnapshot.read(view, new FileSnapshot.SettingsCache(), file);
            return snapshot.settings().shared() && !wanted.shared()
                    ? new Importers(view, Map.of()).find(snapshot)
                    : Set.of();
        });
        return report(
                found.stream().filter(each -> !each.startsWith(own)).toList(),
                users -> file + " is imported by " + users
                        + ", which still get it but cannot be released unless it is public");
    }

    /** Checks whether the files that an earlier release imports still exist. */
    public Optional<String> checkRollback(long number) {
        Optional<KeyValue> found = reads.one(FileKeys.release(file, number), ReadLevel.LINEARIZABLE);
        List<FileName> imports = found.isEmpty()
                ? List.<FileName>of()
                : ReferenceBinder.layer(file, StoredRelease.decode(found.get())).imports();
        List<FileName> lost = new ArrayList<>();

        for (FileName each : imports) if (!exists(each)) lost.add(each);
        return report(
                lost,
                names -> "release " + number + " of " + file + " lacks the keys of " + names + ", which was deleted");
    }

    private boolean exists(FileName name) {
        List<Bytes> pointers = Lookup.order(file.cluster(), "").stream()
                .map(cluster ->
                        FileKeys.pointer(new Coordinate(file.environment(), name.application(), cluster, name.file())))
                .toList();
        List<KeyValue> found = reads.keys(pointers, ReadLevel.LINEARIZABLE);
        return IntStream.range(0, pointers.size())
                .anyMatch(i -> Optional.ofNullable(found.get(i))
                        .filter(each -> !Pointer.decode(each).isDeleted())
                        .isPresent());
    }

    private Optional<String> report(List<?> files, UnaryOperator<String> describe) {
        if (files.isEmpty()) return Optional.empty();
        String problem = describe.apply(files.stream()
                .limit(NAMED_MAX)
                .map(String::valueOf)
                .collect(Collectors.joining(", ", "", files.size() > NAMED_MAX ? ", ..." : "")));
        if (!force) Accidents.refuse(WarningCode.BREAKS_FILES, problem + ".");
        return Optional.of(problem);
    }
}
