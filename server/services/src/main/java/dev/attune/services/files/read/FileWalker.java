package dev.attune.services.files.read;

import dev.attune.access.Principal;
import dev.attune.config.release.FileKeys;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.files.catalog.NameListing;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Visits the current files that a caller may see, one at a time. */
public final class FileWalker {
    private final FileService files;
    private final Principal caller;
    private final @Nullable Coordinate start;

    public FileWalker(FileService files, Principal caller) {
        this(files, caller, null);
    }

    /** @param start the first file to visit, which need not exist; null to visit all */
    public FileWalker(FileService files, Principal caller, @Nullable Coordinate start) {
        this.start = start;
        this.files = files;
        this.caller = caller;
    }

    /** Is called for each file, and returns whether to continue. */
    @FunctionalInterface
    public interface Visitor {
        boolean visit(FileListing.Entry file);
    }

    /** Visits files until the visitor stops; returns false if it did. */
    public boolean run(Optional<String> environment, Optional<String> application, Visitor visitor) {
        List<String> environments = environment.isPresent()
                ? List.of(environment.get())
                : files.environments(caller, ReadLevel.LINEARIZABLE).names();
        return environments.stream()
                .filter(name -> start == null || name.compareTo(start.environment()) >= 0)
                .allMatch(name -> environment(name, application, visitor));
    }

    private boolean environment(String environment, Optional<String> application, Visitor visitor) {
        if (application.isPresent())
            return visitApplication(environment, application.get(), ReadLevel.LINEARIZABLE, visitor);
        // One round trip to the leader, however many applications there are.
        NameListing all = files.applications(caller, environment, ReadLevel.LINEARIZABLE);
        return all.names().stream()
                .allMatch(name -> visitApplication(environment, name, ReadLevel.atLeast(all.revision()), visitor));
    }

    private boolean visitApplication(String environment, String application, ReadLevel level, Visitor visitor) {
        int order = start != null && environment.equals(start.environment())
                ? application.compareTo(start.application())
                : 1;
        if (order < 0) return true;
        Bytes from = start != null && order == 0 ? FileKeys.pointer(start) : null;
        return files.list(caller, environment, application, level).files().stream()
                .filter(each -> from == null || FileKeys.pointer(each.file()).compareTo(from) >= 0)
                .allMatch(visitor::visit);
    }
}
