package dev.attune.cli.apply;

import dev.attune.api.apply.DesiredSettings;
import dev.attune.cli.migration.ImportedEnvironment;
import dev.attune.config.change.Change;
import dev.attune.config.schema.FileSchema;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.ToIntFunction;

/**
 * Orders files and groups them into changes. A file follows what it imports or refers to, and a deletion follows the files that
 * used the deleted file. Dependencies are found by the names in a content. A false match only adds an unnecessary constraint.
 */
final class ReleaseOrder {
    /** The size of the files in one request, unless a single file is larger. */
    static final int REQUEST_BYTES = 2 << 20;

    // The largest request that the server accepts, less space for the message.
    private static final int CHANGE_REQUEST_BYTES = (8 << 20) - (32 << 10);

    /** In a series, the server checks a file against released schemas, and a policy against released files and policies. */
    private enum Tier {
        SCHEMA,
        FILE,
        POLICY,
        DEPENDENT_POLICY,
        SCHEMA_DELETION
    }

    private final Map<PlannedFile, Tier> tiers = new LinkedHashMap<>();
    private final Map<String, List<PlannedFile>> byName = new HashMap<>();
    private final Map<PlannedFile, Set<PlannedFile>> needs = new HashMap<>();

    ReleaseOrder(List<PlannedFile> files) {
        Set<String> schemas = new HashSet<>();
        for (PlannedFile each : files) {
            byName.computeIfAbsent(ImportedEnvironment.settingsKey(each.file()), key -> new ArrayList<>())
                    .add(each);
            DesiredSettings settings = each.desired().settings();
            if (settings != null && settings.schema() != null)
                schemas.add(each.file().application() + "/" + settings.schema());
        }
        Map<String, Map<Tier, List<PlannedFile>>> byApplication = new HashMap<>();
        for (PlannedFile each : files) {
            tiers.put(each, classify(each, schemas));
            byApplication
                    .computeIfAbsent(each.file().application(), key -> new EnumMap<>(Tier.class))
                    .computeIfAbsent(tier(each), key -> new ArrayList<>())
                    .add(each);
        }
        for (PlannedFile each : files) {
            byApplication.getOrDefault(each.file().application(), Map.of()).forEach((tier, others) -> {
                if (tier.compareTo(tier(each)) < 0) needs(each).addAll(others);
            });
            for (PlannedFile named : findNamed(each, each.text())) {
                if (named.isDeletion()) needs(named).add(each);
                else needs(each).add(named);
            }
            for (PlannedFile named :
                    findNamed(each, Objects.requireNonNullElse(each.drift().before(), "")))
                if (named.isDeletion()) needs(named).add(each);
        }
    }

    private static Tier classify(PlannedFile file, Set<String> schemas) {
        String name = file.file().file();
        if (name.endsWith(FileSchema.SUFFIX) || schemas.contains(ImportedEnvironment.settingsKey(file.file())))
            return file.isDeletion() ? Tier.SCHEMA_DELETION : Tier.SCHEMA;
        if (!name.endsWith(".policy") || file.isDeletion()) return Tier.FILE;
        return file.text().contains("guardsFrom") ? Tier.DEPENDENT_POLICY : Tier.POLICY;
    }

    private Tier tier(PlannedFile file) {
        return Objects.requireNonNull(tiers.get(file));
    }

    private List<PlannedFile> findNamed(PlannedFile file, String text) {
        List<PlannedFile> named = new ArrayList<>();
        for (String name : PlannedFile.findNames(text)) {
            named.addAll(byName.getOrDefault(name, List.of()));
            named.addAll(byName.getOrDefault(file.file().application() + "/" + name, List.of()));
        }
        named.removeIf(each -> each.equals(file) || tier(each) != tier(file));
        return named;
    }

    /** Returns the files that must be released before this file or together with it. */
    Set<PlannedFile> needs(PlannedFile file) {
        return needs.computeIfAbsent(file, key -> new LinkedHashSet<>());
    }

    /** Returns the files with everything that they need, as one change if they fit, and otherwise as a series. */
    List<List<PlannedFile>> group(Collection<PlannedFile> files) {
        Set<PlannedFile> visited = new HashSet<>();
        List<PlannedFile> ordered = new ArrayList<>();
        for (PlannedFile each : files) visit(each, visited, ordered);
        ordered.sort(Comparator.comparing(this::tier));
        ToIntFunction<PlannedFile> size = each -> PlannedFile.sizeOf(each.desired());
        boolean fits = !ordered.isEmpty()
                && ordered.size() <= Change.FILES_MAX
                && ordered.stream().mapToInt(size).sum() <= CHANGE_REQUEST_BYTES;
        return fits ? List.of(ordered) : split(ordered, Change.FILES_MAX, size);
    }

    private void visit(PlannedFile first, Set<PlannedFile> visited, List<PlannedFile> ordered) {
        record Step(PlannedFile file, Iterator<PlannedFile> needs) {}
        Deque<Step> steps = new ArrayDeque<>();
        if (visited.add(first)) steps.push(new Step(first, needs(first).iterator()));
        while (!steps.isEmpty()) {
            Iterator<PlannedFile> remaining = steps.element().needs;
            if (!remaining.hasNext()) {
                ordered.add(steps.pop().file);
                continue;
            }
            PlannedFile next = remaining.next();
            if (visited.add(next)) steps.push(new Step(next, needs(next).iterator()));
        }
    }

    /** Splits items into parts that each fit into one request. */
    static <T> List<List<T>> split(List<T> items, int countMax, ToIntFunction<T> size) {
        List<List<T>> parts = new ArrayList<>();
        int start = 0;
        long bytes = 0;
        for (int i = 0; i < items.size(); i++) {
            int own = size.applyAsInt(items.get(i));
            if (i > start && (i - start == countMax || bytes + own > REQUEST_BYTES)) {
                parts.add(items.subList(start, i));
                start = i;
                bytes = 0;
            }
            bytes += own;
        }
        if (start < items.size()) parts.add(items.subList(start, items.size()));
        return parts;
    }
}
