package dev.attune.services.files.imports;

import dev.attune.access.FilePermissions;
import dev.attune.access.Verb;
import dev.attune.config.release.FileKeys;
import dev.attune.model.config.Coordinate;
import dev.attune.services.base.keyspace.StoreView;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Finds the changed imports that a caller may not read. The caller knows their names from the files that import them. */
public final class UnreadableImports {
    private UnreadableImports() {}

    /** Returns {@code application/file} for each one that has changed since a time. An empty application means all. */
    public static List<String> list(
            StoreView view, FilePermissions permissions, String environment, String application, long sinceMillis) {
        if (permissions.readsAllOf(environment)) return List.of();
        List<String> applications = application.isEmpty()
                ? ImportGraph.listApplications(view, FileKeys.ofEnvironment(environment)).stream()
                        .map(Coordinate::application)
                        .toList()
                : List.of(application);
        ImportGraph graph = new ImportGraph(view, environment);
        Set<String> names = new TreeSet<>();
        for (String each : applications) {
            if (!permissions.allows(Verb.READ, environment, each, "")) continue;
            graph.findReadBy(each, (file, pointer) -> permissions.allows(Verb.READ, file) ? pointer.served() : Set.of())
                    .forEach((file, pointer) -> {
                        if (!file.application().equals(each)
                                && !permissions.allows(Verb.READ, file)
                                && pointer.timeMillis() >= sinceMillis)
                            names.add(file.application() + "/" + file.file());
                    });
        }
        return List.copyOf(names);
    }
}
