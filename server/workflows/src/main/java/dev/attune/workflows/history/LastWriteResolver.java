package dev.attune.workflows.history;

import dev.attune.access.Principal;
import dev.attune.access.Verb;
import dev.attune.config.record.Excerpts;
import dev.attune.config.release.FileKeys;
import dev.attune.config.release.FilePlanner;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Coordinate;
import dev.attune.rollout.plan.FileMove;
import dev.attune.services.base.keyspace.StoreView;
import dev.attune.services.delivery.changes.UndoTarget;
import dev.attune.services.files.imports.ImportGraph;
import java.util.HashSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Decides what a rollback undoes that names only a file. Its caller may not know the last write, so an undo that does more than the command
 * suggests is refused, with the commands that do so on purpose. Not thread-safe; blocks.
 */
final class LastWriteResolver {
    private static final int NAMES_LENGTH_MAX = 200;

    private final StoreView view;
    private final WriteFinder finder;
    private final Principal caller;
    private final Coordinate file;

    LastWriteResolver(StoreView view, WriteFinder finder, Principal caller, Coordinate file) {
        this.view = view;
        this.finder = finder;
        this.caller = caller;
        this.file = file;
    }

    UndoTarget resolve() {
        caller.require(file, Verb.READ);
        if (view.get(FileKeys.pointer(file)).isEmpty()) throw FilePlanner.notFound(file);
        AuditedWrite write = finder.findLast(file, each -> !finder.hasFailed(each))
                .map(finder::skipErased)
                .orElseThrow(() -> new AttuneException(
                        ErrorCode.NOT_FOUND,
                        "The history has no recent write of " + file
                                + " (expected: the number of the release to go back to)"));
        // A failed rollback does not count, so that it can be retried.
        if (isLastAFailure(each -> each.refusal() == null && !each.isRollback(view)))
            throw refuse("was stopped or undone, so there is nothing to undo", write);
        if (!write.files().stream().allMatch(each -> caller.rights().allows(Verb.READ, each.file())))
            throw refuse("also changed files that you may not read", write);

        UndoTarget target = finder.toTarget(write);
        Set<String> emptied = listEmptied(target);
        boolean emptiesOwn = emptied.remove(file.application());
        if (!emptied.isEmpty()) throw refuse(describeEmptying(emptied), write);

        Set<String> others = listApplications(target);
        others.remove(file.application());
        if (write.isRollback(view)) throw refuse("was itself an undo", write);
        if (isLastAFailure(each -> !each.isRollback(view))) throw refuse("was refused, and changed nothing", write);
        if (!others.isEmpty()) throw refuse("also changed " + join(others), write);
        if (emptiesOwn) throw refuse(describeEmptying(Set.of(file.application())), write);
        return target;
    }

    private boolean isLastAFailure(Predicate<AuditedWrite> countedFailures) {
        return finder.findLast(file, each -> !finder.hasFailed(each) || countedFailures.test(each))
                .filter(finder::hasFailed)
                .isPresent();
    }

    private static Set<String> listApplications(UndoTarget target) {
        return target.moves().stream()
                .map(each -> each.file().application())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Returns the applications that the undo would leave without files. Aborting a rollout deletes none. */
    private Set<String> listEmptied(UndoTarget target) {
        Set<Coordinate> deleted = new HashSet<>();
        Set<String> emptied = listApplications(target);
        for (FileMove each : target.moves()) {
            if (each.before() == 0 && target.rollout() == 0) deleted.add(each.file());
            else emptied.remove(each.file().application());
        }
        ImportGraph graph = new ImportGraph(view, file.environment());
        emptied.removeIf(application -> graph.files(application).entrySet().stream()
                .anyMatch(each -> !each.getValue().isDeleted() && !deleted.contains(each.getKey())));
        return emptied;
    }

    private static String describeEmptying(Set<String> applications) {
        return "created files, and undoing it would delete every file of " + join(applications);
    }

    private static String join(Set<String> applications) {
        return Excerpts.truncate(String.join(", ", applications), NAMES_LENGTH_MAX);
    }

    private AttuneException refuse(String finding, AuditedWrite write) {
        String ofFile = write.files().stream()
                .filter(each -> each.file().equals(file))
                .map(each ->
                        EarlierWrites.complete(view, each, write.revision()).before())
                .filter(before -> before > 0)
                .findFirst()
                .map(before -> " To put only this file back to before that write, run 'attune rollback " + file + " "
                        + before + "'.")
                .orElse("");
        return WriteFinder.refuse("Nothing was changed: the last write of " + file + " " + finding
                + ". To undo the last write that took effect, in all its files, run 'attune rollback "
                + file.environment() + " --write " + write.revision() + "'." + ofFile);
    }
}
