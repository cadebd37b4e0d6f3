package dev.attune.workflows.bake;

import dev.attune.config.instance.FileUse;
import dev.attune.config.instance.InstanceScope;
import dev.attune.config.resolve.FileName;
import dev.attune.config.settings.FileSettings;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.FlagSources;
import dev.attune.services.base.keyspace.StoreView;
import dev.attune.services.files.imports.ImportGraph;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Finds the applications of an environment that use a file. An instance serves one view. Not thread-safe; blocks. */
final class FileUsers {
    private static final FileName SHARED_FLAGS = new FileName(FlagSources.SHARED_APPLICATION, FlagSources.FILE);

    private final StoreView view;
    private final String environment;
    private final ImportGraph graph;
    private final Map<String, Set<Coordinate>> used = new HashMap<>();
    private final Map<String, Set<FileName>> recorded = new HashMap<>();

    FileUsers(StoreView view, String environment) {
        this.view = view;
        this.environment = environment;
        this.graph = new ImportGraph(view, environment);
    }

    /** Returns whether a file is one of the application's, one that it imports, or one that it or its token reads. */
    boolean uses(String application, Coordinate file) {
        return ownsOrImports(application, file) || isRecorded(application, toName(file));
    }

    private boolean isRecorded(String application, FileName file) {
        return recorded.computeIfAbsent(application, graph::listRecordedUses).contains(file);
    }

    private static FileName toName(Coordinate file) {
        return new FileName(file.application(), file.file());
    }

    /** Like {@link #uses}, but a token that several applications have says nothing about any of them. */
    boolean surelyUses(String application, Coordinate file) {
        if (ownsOrImports(application, file)) return true;
        List<FileUse> all = listUses(toName(file));
        return all.stream()
                .filter(each -> each.reader().equals(application))
                .anyMatch(each -> each.token().isEmpty() || countReaders(all, each.token()) == 1);
    }

    /** Returns whether the shared flags have changed since a time, and the application may be the unknown holder of a token that reads them. */
    boolean mayHaveNewFlags(String application, long sinceMillis) {
        if (isRecorded(application, SHARED_FLAGS)) return false;
        List<FileUse> all = listUses(SHARED_FLAGS);
        return all.stream().anyMatch(each -> countReaders(all, each.token()) == 0)
                && graph.files(FlagSources.SHARED_APPLICATION).entrySet().stream()
                        .anyMatch(each -> FlagSources.isShared(each.getKey())
                                && each.getValue().timeMillis() >= sinceMillis);
    }

    private List<FileUse> listUses(FileName file) {
        return view.range(FileUse.range(new InstanceScope(environment, ""))).stream()
                .map(each -> FileUse.Stored.decode(each).use())
                .filter(each ->
                        each.owner().equals(file.application()) && each.file().equals(file.file()))
                .toList();
    }

    private static long countReaders(List<FileUse> all, String token) {
        return all.stream()
                .filter(each -> each.token().equals(token) && !each.reader().isEmpty())
                .count();
    }

    private boolean ownsOrImports(String application, Coordinate file) {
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
