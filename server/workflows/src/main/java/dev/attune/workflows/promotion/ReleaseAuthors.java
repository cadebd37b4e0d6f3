package dev.attune.workflows.promotion;

import dev.attune.config.change.Change;
import dev.attune.config.change.CommitAuthors;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.Release;
import dev.attune.services.keyspace.KeyspaceClient;
import dev.attune.services.keyspace.ReadLevel;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Collects who wrote the releases that a promotion copies. Not thread-safe; blocks. */
final class ReleaseAuthors {
    /** Ends the message of a release that a change has made. */
    static final Pattern CHANGE_SUFFIX = Pattern.compile(" \\(change ([A-Za-z0-9]{1,32})\\)$");

    private final KeyspaceClient store;
    private final Set<String> names = new TreeSet<>();
    private final Set<String> readChanges = new HashSet<>();
    private final Map<String, List<String>> authorsByRelease = new HashMap<>();

    ReleaseAuthors(KeyspaceClient store) {
        this.store = store;
    }

    /** The release of a change names the person who released it, so the authors of the change count instead. */
    void add(Coordinate file, Release release) {
        Matcher suffix = CHANGE_SUFFIX.matcher(release.message());
        if (suffix.find() && readChanges.add(suffix.group(1)))
            store.one(Change.key(file.environment(), suffix.group(1)), ReadLevel.STALE)
                    .ifPresent(stored -> index(file.environment(), Change.decode(stored.value())));
        names.addAll(authorsByRelease.getOrDefault(file + " " + release.number(), List.of(release.author())));
        names.addAll(CommitAuthors.find(release.message()));
    }

    private void index(String environment, Change change) {
        List<String> authors = Stream.concat(Stream.of(change.author()), change.coauthors().stream())
                .toList();
        for (int i = 0; i < change.results().size(); i++) {
            Change.Result result = change.results().get(i);
            if (result.after() != result.before())
                authorsByRelease.put(change.file(environment, change.edits().get(i)) + " " + result.after(), authors);
        }
    }

    List<String> toList() {
        return List.copyOf(names);
    }
}
