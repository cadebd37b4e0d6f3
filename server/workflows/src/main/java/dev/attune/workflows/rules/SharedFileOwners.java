package dev.attune.workflows.rules;

import dev.attune.access.FilePermissions;
import dev.attune.access.Verb;
import dev.attune.config.instance.FileUse;
import dev.attune.config.instance.InstanceScope;
import dev.attune.config.settings.FileSettings;
import dev.attune.model.config.Coordinate;
import dev.attune.services.base.keyspace.StoreView;
import dev.attune.services.files.imports.ImportGraph;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Recognizes the applications that are no services, and only hold files for others. An instance serves one view. Not thread-safe; blocks. */
final class SharedFileOwners {
    private static final int READERS_SHOWN = 5;

    private final StoreView view;
    private final FilePermissions caller;
    private final String environment;
    private final Map<String, Set<String>> readersByOwner;

    SharedFileOwners(StoreView view, FilePermissions caller, String environment) {
        this.view = view;
        this.caller = caller;
        this.environment = environment;
        this.readersByOwner = view.range(FileUse.range(new InstanceScope(environment, ""))).stream()
                .map(each -> FileUse.Stored.decode(each).use())
                .filter(each -> !each.reader().isEmpty() && !each.reader().equals(each.owner()))
                .collect(Collectors.groupingBy(
                        FileUse::owner, Collectors.mapping(FileUse::reader, Collectors.toCollection(TreeSet::new))));
    }

    /** Says what an application without instances gets; empty if it may be a service. */
    Optional<String> describe(String application) {
        if (!readersByOwner.containsKey(application) && !hasOnlyPublicFiles(application)) return Optional.empty();
        List<String> readers = readersByOwner.getOrDefault(application, Set.of()).stream()
                .filter(each -> caller.allows(Verb.READ, environment, each, ""))
                .toList();
        String names = readers.stream().limit(READERS_SHOWN).collect(Collectors.joining(", "));
        return Optional.of("its files are shared, and get the protection of the applications that read them"
                + (names.isEmpty() ? "" : ": " + names)
                + (readers.size() > READERS_SHOWN ? " and " + (readers.size() - READERS_SHOWN) + " more" : ""));
    }

    private boolean hasOnlyPublicFiles(String application) {
        List<Coordinate> files = new ImportGraph(view, environment)
                .files(application).entrySet().stream()
                        .filter(each -> !each.getValue().isDeleted())
                        .map(Map.Entry::getKey)
                        .toList();
        return !files.isEmpty() && files.stream().allMatch(this::isPublic);
    }

    private boolean isPublic(Coordinate file) {
        return view.get(FileSettings.key(environment, file.application(), file.file()))
                .filter(each -> FileSettings.decode(each.value()).shared())
                .isPresent();
    }
}
