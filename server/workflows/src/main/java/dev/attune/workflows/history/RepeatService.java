package dev.attune.workflows.history;

import dev.attune.access.Principal;
import dev.attune.access.Verb;
import dev.attune.api.changes.ChangeRequest;
import dev.attune.config.audit.RuleStep;
import dev.attune.config.audit.WriteRecord;
import dev.attune.config.audit.WriteResult;
import dev.attune.config.change.CanaryEdit;
import dev.attune.config.change.Change;
import dev.attune.config.change.ChangeEdit;
import dev.attune.config.change.ChangeState;
import dev.attune.config.change.SettingsEdit;
import dev.attune.config.layers.KeyMerge;
import dev.attune.config.release.GrayDraft;
import dev.attune.config.release.GrayRule;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.Release;
import dev.attune.rollout.plan.FileMove;
import dev.attune.rollout.plan.RolloutPlan;
import dev.attune.rollout.record.RolloutRecord;
import dev.attune.services.base.audit.AuditIndex;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.base.keyspace.Transactions;
import dev.attune.services.delivery.changes.ChangeService;
import dev.attune.services.delivery.changes.ChangeSuffix;
import dev.attune.services.delivery.rollouts.RolloutService;
import dev.attune.services.files.FileRequests;
import dev.attune.services.files.FileSnapshot;
import dev.attune.services.files.StoredPointers;
import dev.attune.services.write.RuleSteps;
import dev.attune.services.write.WritePipeline;
import dev.attune.services.write.stops.EditProtection;
import dev.attune.services.write.stops.Intent;
import dev.attune.services.write.stops.SecretAliases;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Requests the edits of a stopped write again, as a change. It lifts only Attune's own stops. Thread-safe; blocks. */
public final class RepeatService {
    private final KeyspaceClient store;
    private final WritePipeline pipeline;
    private final ChangeService changes;
    private final RolloutService rollouts;
    private final AuditIndex index;

    /**
     * The options of the new change.
     *
     * @param message empty to name the repeated write
     */
    public record Options(String message, boolean intended) {}

    /**
     * @param change the id of its change request; empty for none
     * @param rule null unless it set a canary rule
     */
    private record Original(
            String name,
            String author,
            String message,
            String change,
            List<FileMove> moves,
            @Nullable RuleStep rule) {}

    public RepeatService(
            KeyspaceClient store,
            WritePipeline pipeline,
            ChangeService changes,
            RolloutService rollouts,
            AuditIndex index) {
        this.store = store;
        this.pipeline = pipeline;
        this.changes = changes;
        this.rollouts = rollouts;
        this.index = index;
    }

    /**
     * Submits the change. Later writes of other keys stay, and the authors of the write may not approve it. Fails with {@code CONFLICT} if a
     * later write has changed the same keys.
     */
    public Change submit(Principal caller, String environment, WriteSelector selector, Options options) {
        caller.require(List.of(Verb.EDIT), environment, "", "");
        if (options.message.length() > Release.MESSAGE_LENGTH_MAX / 2) throw FileRequests.invalid("message: too long");
        Original write = find(caller, environment, selector);
        write.moves.forEach(each -> caller.require(each.file(), Verb.READ, Verb.EDIT));
        EditProtection protection =
                new EditProtection(store, environment, ReadLevel.LINEARIZABLE, caller.rights(), Intent.DECLARED);
        Optional<Change> change = new Transactions(store)
                .read(ReadLevel.LINEARIZABLE, view -> AuditedWrite.readChange(view, environment, write.change));
        RuleStep rule = write.rule;
        List<ChangeService.Text> texts = rule != null
                ? List.of(planRule(write.moves.get(0).file(), rule))
                : write.moves.stream()
                        .flatMap(
                                each -> plan(each, findSettings(environment, change, each.file()), protection).stream())
                        .toList();
        if (texts.isEmpty()) throw WriteFinder.refuse("Nothing to repeat: the values of this write are current.");
        String message = options.message.isEmpty()
                ? "Repeat " + write.name + (write.message.isEmpty() ? "" : ": " + write.message)
                : options.message;
        List<String> authors =
                new ArrayList<>(List.of(change.map(Change::author).orElse(write.author)));
        change.ifPresent(each -> authors.addAll(each.listSourceAuthors()));
        Change draft = changes.createWithCoauthors(
                caller, environment, new ChangeRequest(message, null).withIntent(options.intended), texts, authors);
        return changes.submit(caller, environment, draft.id());
    }

    private Original find(Principal caller, String environment, WriteSelector selector) {
        if (selector instanceof WriteSelector.OfRollout rollout)
            return describe(rollouts.get(caller, environment, rollout.number()).record());
        return new Transactions(store).read(ReadLevel.LINEARIZABLE, view -> {
            var results = new WriteResultReader(pipeline.rolloutIndex(), view, environment);
            AuditedWrite write = new WriteFinder(view, index, results, caller, environment)
                    .readAt(((WriteSelector.AtRevision) selector).revision());
            write.files().forEach(each -> caller.require(each.file(), Verb.READ));
            if (results.read(write).outcome() == WriteResult.Outcome.IN_PROGRESS) throw refuseAsRunning();
            WriteRecord.Edit first = write.files().get(0);
            if (first.step() != null)
                return new Original(
                        "write " + write.revision(),
                        write.who(),
                        write.message(),
                        write.change(),
                        List.of(new FileMove(first.file(), first.before(), first.after())),
                        first.step());
            List<FileMove> moves = write.complete(view)
                    .findMoves(view)
                    .filter(each -> write.refusal() == null && !each.isEmpty())
                    .orElseThrow(RepeatService::refuseAsUnknown);
            return new Original("write " + write.revision(), write.who(), write.message(), write.change(), moves, null);
        });
    }

    private static Original describe(RolloutRecord rollout) {
        RolloutPlan plan = rollout.plan();
        if (!rollout.phase().isEnd()) throw refuseAsRunning();
        if (!plan.kind().changesFiles() || plan.changesOnlyRules()) throw refuseAsUnknown();
        return new Original(
                "rollout " + rollout.number(),
                plan.author(),
                ChangeSuffix.strip(plan.message(), plan.change()),
                plan.change(),
                plan.files(),
                null);
    }

    private ChangeService.Text planRule(Coordinate file, RuleStep step) {
        GrayRule rule = step.after();
        if (rule == null)
            throw WriteFinder.refuse("This write has dropped a canary rule. To repeat it, run: attune canary drop "
                    + file + " " + Objects.requireNonNull(step.before()).name() + " --intended");
        return new Transactions(store).read(ReadLevel.LINEARIZABLE, view -> {
            var canary = new CanaryEdit(
                    rule.name(), new GrayDraft(rule.name(), rule.audience(), step.positionAfter(), rule.salt()), null);
            var edit = new ChangeEdit(
                    file.application(),
                    file.cluster(),
                    file.file(),
                    false,
                    StoredPointers.read(view, file).stable());
            return new ChangeService.Text(
                    edit.withCanary(canary), new RuleSteps(pipeline).planRepetition(view, file, step), Set.of(), true);
        });
    }

    /** A change that was rolled back has not stored its settings. */
    private static @Nullable SettingsEdit findSettings(String environment, Optional<Change> original, Coordinate file) {
        return original.filter(change -> change.state() != ChangeState.RELEASED).stream()
                .flatMap(change -> change.edits().stream()
                        .filter(edit -> change.file(environment, edit).equals(file)))
                .flatMap(edit -> Stream.ofNullable(edit.settings()))
                .findFirst()
                .orElse(null);
    }

    /** Returns the edit of a file on top of its current release; empty if that has it. */
    private Optional<ChangeService.Text> plan(
            FileMove move, @Nullable SettingsEdit settings, EditProtection protection) {
        Coordinate file = move.file();
        Merged merged = new Transactions(store)
                .read(
                        ReadLevel.LINEARIZABLE,
                        view -> merge(
                                FileSnapshot.read(view, new FileSnapshot.SettingsCache(), file)
                                        .withSettings(settings),
                                move));
        Bytes next = merged.write.next();
        if (Objects.equals(merged.write.current(), next)) return Optional.empty();
        try {
            protection.check(merged.write, List.of());
        } catch (AttuneException e) {
            if (e.code() != ErrorCode.FAILED_PRECONDITION) throw e;
            throw new AttuneException(
                    e.code(),
                    file
                            + ": a person has stopped or undone these values, or replaced them in an emergency. To overrule that, use attune set or attune put.",
                    e);
        }
        var edit = new ChangeEdit(file.application(), file.cluster(), file.file(), next == null, merged.base, settings);
        return Optional.of(new ChangeService.Text(edit, Objects.requireNonNullElse(next, Bytes.EMPTY), Set.of(), true));
    }

    private record Merged(long base, EditProtection.Candidate write) {}

    private static Merged merge(FileSnapshot file, FileMove move) {
        Bytes before = readContent(file, move.before());
        Bytes current = readContent(file, file.current());
        Bytes next = readContent(file, move.after());
        if (!Objects.equals(before, current) && !Objects.equals(next, current)) {
            Optional<Bytes> merged = before == null || current == null || next == null
                    ? Optional.empty()
                    : KeyMerge.merge(
                            file.parse(file.format(), before),
                            file.parse(file.format(), next),
                            file.parse(file.format(), current));
            next = merged.orElseThrow(() -> new AttuneException(
                    ErrorCode.CONFLICT, file.file() + ": a later write has changed the same keys."));
        }
        return new Merged(
                file.current(),
                new EditProtection.Candidate(file.file(), file.format(), current, next, SecretAliases.NONE));
    }

    private static @Nullable Bytes readContent(FileSnapshot file, long release) {
        return release == 0 ? null : file.readRelease(release).release().text();
    }

    private static AttuneException refuseAsRunning() {
        return WriteFinder.refuse("This write is still in progress. Repeat it after it has ended.");
    }

    private static AttuneException refuseAsUnknown() {
        return WriteFinder.refuse("This write has stored no release that could be repeated.");
    }
}
