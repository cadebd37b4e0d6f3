package dev.attune.workflows.bake;

import dev.attune.config.settings.FileSettings;
import dev.attune.model.config.Coordinate;
import dev.attune.services.imports.ImportGraph;
import dev.attune.services.keyspace.StoreView;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/** Finds the applications of an environment that use a file. An instance serves one view. Not thread-safe; blocks. */
final class FileUsers {
    private final StoreView view;
    private final ImportGraph graph;
    private final Map<String, Set<Coordinate>> used = new HashMap<>();

    FileUsers(StoreView view, String environment) {
        this.view = view;
        this.graph = new ImportGraph(view, environment);
    }

    /** Returns whether a file is one of the application's, or one that it imports. */
    boolean uses(String application, Coordinate file) {
        if (file.application().equals(application)) return true;
        // A file without settings is private.
        return view.get(FileSettings.key(file.environment(), file.application(), file.file()))
                        .isPresent()
                && used.computeIfAbsent(
                                application,
                                name -> graph.findUsedBy(name, (any, pointer) -> pointer.served())
                                        .keySet())
                        .contains(file);
    }
}
