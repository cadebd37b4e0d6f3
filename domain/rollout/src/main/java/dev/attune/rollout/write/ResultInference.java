package dev.attune.rollout.write;

import dev.attune.model.config.ConfigUpdate;
import dev.attune.model.config.FileContent;
import dev.attune.model.config.KeyReport;
import dev.attune.model.config.KeyStatus;
import dev.attune.model.rollout.Answer;
import dev.attune.model.rollout.ClientSentences;
import dev.attune.model.rollout.Directive;
import dev.attune.model.session.ClientFrame.FileState;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Infers the results of HTTP participants, which have no receipts. One for each subscription. Not thread-safe.
 *
 * <p>Such a client responds to {@code COMMIT} with the result of its latest update. So a node sends that directive right after the update
 * with its release, and this class keeps the response for the rollout that may take over. After a reconnection, it has to infer the result
 * from the status of the release's files, which the client sends up to a moment later.
 *
 * <p>It also turns a veto into an abstention if the client gave the same reason before the release.
 */
public final class ResultInference {
    /** A client sends a changed status within this time. If none follows a response, the last one is current. */
    public static final long STATUS_MILLIS = 2_000;

    // An instance that never responds must not fill the memory.
    private static final int QUESTIONS_MAX = 64;

    private final Supplier<Collection<FileState>> status;
    private final Map<Long, Question> questions = new LinkedHashMap<>();
    // An instance that has reconnected can respond twice: also to the directive of its earlier connection.
    private final Map<Long, Answer> results = new LinkedHashMap<>();

    // The requests that directly followed their update, by rollout, and their responses, by the id of the write.
    private final Map<Long, DirectRequest> directRequests = new LinkedHashMap<>();
    private final Map<Long, Answer> directResults = new LinkedHashMap<>();

    private final Supplier<Set<String>> vetoes;
    private final Map<Long, PriorVetoes> priorVetoes = new LinkedHashMap<>();
    private Set<String> vetoesBeforeLastUpdate = Set.of();
    private boolean updated;

    private record DirectRequest(long step, long write) {}

    /** A directive, and the reasons that the instance had reported before it saw the directive's release. */
    private record PriorVetoes(Directive directive, Set<String> reasons) {}

    /** @param answer null until the instance has responded */
    private record Question(
            Directive directive,
            ReleaseEffect effect,
            long write,
            @Nullable Answer answer) {}

    /**
     * @param status returns what the instance has last reported of its files
     * @param vetoes returns why the instance rejects the releases that it has
     */
    public ResultInference(Supplier<Collection<FileState>> status, Supplier<Set<String>> vetoes) {
        this.status = status;
        this.vetoes = vetoes;
    }

    /** Call this before an update is sent. */
    public void beforeUpdate() {
        // A rejection that is reported on connecting may be that of the release in progress.
        vetoesBeforeLastUpdate = updated ? vetoes.get() : Set.of();
        updated = true;
    }

    /**
     * Records a directive before it is sent.
     *
     * @param effect null unless it is a {@code COMMIT} that does not directly follow the update with its release
     * @param write the id of the write of a {@code COMMIT}; otherwise 0
     */
    public void asked(Directive directive, @Nullable ReleaseEffect effect, long write) {
        if (write != 0 && effect == null)
            putBounded(directRequests, directive.rollout(), new DirectRequest(directive.step(), write));
        questions.remove(directive.rollout());
        results.remove(directive.rollout());
        if (effect != null) putBounded(questions, directive.rollout(), new Question(directive, effect, write, null));
        // Only a vote precedes its release. After the update, the status may show the release's own rejection.
        Set<String> reasons = directive.kind().carriesUpdate() ? vetoes.get() : vetoesBeforeLastUpdate;
        priorVetoes.remove(directive.rollout());
        if (!reasons.isEmpty()) putBounded(priorVetoes, directive.rollout(), new PriorVetoes(directive, reasons));
    }

    /** Returns an abstention in place of a rejection that is older than the release, and any other response unchanged. */
    public Answer excuse(Answer answer) {
        PriorVetoes asked = priorVetoes.get(answer.rollout());
        if (asked == null || asked.directive.step() != answer.step()) return answer;
        priorVetoes.remove(answer.rollout());
        boolean prior = answer.kind() == Answer.Kind.REJECTED
                && asked.reasons.contains(answer.detail())
                && vetoes.get().contains(answer.detail());
        return prior ? Answer.abstain(asked.directive, Answer.ALREADY_REJECTS + answer.detail()) : answer;
    }

    private static <T> void putBounded(Map<Long, T> byRollout, long rollout, T value) {
        if (byRollout.size() == QUESTIONS_MAX)
            byRollout.remove(byRollout.keySet().iterator().next());
        byRollout.put(rollout, value);
    }

    /** Returns the response that counts. If that needs a newer status, returns nothing: call {@link #settle} after {@link #STATUS_MILLIS}. */
    public Optional<Answer> answered(Answer answer) {
        keepIfDirect(answer);
        Answer known = results.get(answer.rollout());
        if (known != null && known.step() == answer.step()) return Optional.of(known);
        Question asked = questions.get(answer.rollout());
        if (asked == null || asked.directive.step() != answer.step()) return Optional.of(answer);
        if (answer.kind() == Answer.Kind.RESTART_NEEDED
                || answer.findAbstention().isPresent()) {
            questions.remove(answer.rollout());
            return Optional.of(answer);
        }
        Answer direct = directResults.get(asked.write);
        if (direct != null) return Optional.of(Answer.to(asked.directive, direct.kind(), direct.detail()));
        questions.put(answer.rollout(), new Question(asked.directive, asked.effect, asked.write, answer));
        // A failure that the response contradicts may have been repaired since the last status.
        boolean current = isReported(asked.effect.after())
                && (answer.kind() != Answer.Kind.APPLIED
                        || judge(asked.directive, asked.effect, answer).kind() != Answer.Kind.FAILED);
        return current ? conclude(answer.rollout(), true) : Optional.empty();
    }

    private void keepIfDirect(Answer answer) {
        DirectRequest request = directRequests.get(answer.rollout());
        if (request == null || request.step != answer.step()) return;
        directRequests.remove(answer.rollout());
        directResults.remove(request.write);
        if (!answer.abstains() && (answer.kind() == Answer.Kind.APPLIED || answer.kind() == Answer.Kind.FAILED))
            putBounded(directResults, request.write, answer);
    }

    /** Returns the responses that have waited for the status which has just arrived. */
    public List<Answer> reported() {
        if (questions.isEmpty()) return List.of();
        return List.copyOf(questions.keySet()).stream()
                .flatMap(each -> conclude(each, true).stream())
                .toList();
    }

    /**
     * Returns the waiting response to a directive of this rollout, if no status has followed it. If it is a failure that the last status
     * does not show, the instance has frozen before it could send the next one, and the failure counts.
     */
    public Optional<Answer> settle(long rollout) {
        Question asked = questions.get(rollout);
        boolean outdated = asked != null
                && asked.answer != null
                && asked.answer.kind() == Answer.Kind.FAILED
                && status.get().stream().allMatch(FileState::applied);
        return conclude(rollout, !outdated);
    }

    private Optional<Answer> conclude(long rollout, boolean byStatus) {
        Question asked = questions.get(rollout);
        if (asked == null || asked.answer == null) return Optional.empty();
        questions.remove(rollout);
        Answer result = byStatus ? judge(asked.directive, asked.effect, asked.answer) : asked.answer;
        putBounded(results, rollout, result);
        return Optional.of(result);
    }

    /** A status names only the file's own release, so it does not show whether it includes a deletion or the release of an import. */
    private boolean isReported(ConfigUpdate update) {
        return update.removed().isEmpty()
                && update.files().stream()
                        .allMatch(file -> !hasImports(file)
                                && findStatus(file.file())
                                        .filter(state -> state.release() == file.release())
                                        .isPresent());
    }

    private Answer judge(Directive directive, ReleaseEffect effect, Answer said) {
        List<KeyStatus> changed = new ArrayList<>();
        for (FileContent file : effect.after().files()) {
            FileState state = findStatus(file.file()).orElse(null);

            // A client without key statuses has only its response.
            if (state == null || state.keys() == null) return said;
            // A write of other keys can be merged into the release before the status is sent. A failed key stays in it.
            if (!hasImports(file) && state.release() != file.release()) {
                boolean includesRelease = effect.merged() || state.release() > file.release();
                return state.keys().all().stream()
                        .filter(each -> includesRelease && hasFailed(each) && effect.changes(file, each.key()))
                        .findFirst()
                        .map(each -> toFailure(directive, each))
                        .orElse(said);
            }
            Optional<KeyStatus> failure = findFailure(effect, file, state.keys());
            if (failure.isPresent()
                    && hasImports(file)
                    && ClientSentences.readTopic(failure.get().detail()) == ClientSentences.Topic.HELD_BACK)
                return judgeVeto(directive, effect, file, failure.get().detail());
            if (failure.isPresent()) return toFailure(directive, failure.get());
            if (!state.applied() && state.keys().changed().stream().noneMatch(ResultInference::hasFailed))
                return judgeVeto(directive, effect, file, state.reason());
            changed.addAll(state.keys().changed());
        }
        for (String file : effect.after().removed()) {
            Optional<FileState> kept = findStatus(file).filter(each -> !each.applied());
            if (kept.isPresent())
                return Answer.to(directive, Answer.Kind.FAILED, kept.get().reason());
        }
        for (FileState each : status.get())
            if (!each.applied()
                    && !effect.affects(each.file())
                    && effect.withPlaceholders().contains(each.file()))
                return Answer.abstain(
                        directive,
                        "it rejects " + each.file() + " or another change that came with it: " + each.reason());
        // A deleted file leaves no status, so only that of another file can outweigh the response.
        if (effect.after().files().isEmpty() && !effect.isEmpty()) return said;
        return Answer.to(directive, Answer.Kind.APPLIED, Answer.describeInactive(changed));
    }

    /** A veto names no key. If it may concern the write of another layer, key or file, it does not overturn a vote. */
    private Answer judgeVeto(Directive directive, ReleaseEffect effect, FileContent file, String reason) {
        boolean ambiguous = hasImports(file)
                || effect.merged()
                || status.get().stream()
                        .anyMatch(each ->
                                !each.applied() && each.reason().equals(reason) && !effect.affects(each.file()));
        return effect.voted() && ambiguous
                ? Answer.abstain(
                        directive, "it rejects " + file.file() + " or another change that came with it: " + reason)
                : Answer.to(directive, Answer.Kind.REJECTED, reason);
    }

    private Optional<FileState> findStatus(String file) {
        return status.get().stream().filter(each -> each.file().equals(file)).findAny();
    }

    /** A file with imports has one status for the writes to all its layers, so the failed key shows whose failure it is. */
    private static Optional<KeyStatus> findFailure(ReleaseEffect effect, FileContent file, KeyReport keys) {
        for (KeyStatus each : keys.all()) {
            if (!hasFailed(each)) continue;
            boolean ofOtherLayer = (hasImports(file) || effect.merged())
                    && ReleaseEffect.findValue(file, each.key())
                            .filter(value -> !value.contains("${"))
                            .isPresent();
            if (effect.changes(file, each.key())
                    || (!ofOtherLayer && keys.changed().contains(each))) return Optional.of(each);
        }
        return Optional.empty();
    }

    private static Answer toFailure(Directive directive, KeyStatus key) {
        return Answer.to(directive, Answer.Kind.FAILED, key.key() + ": " + key.detail());
    }

    private static boolean hasFailed(KeyStatus key) {
        return key.effect() == KeyStatus.Effect.FAILED;
    }

    private static boolean hasImports(FileContent file) {
        return file.layers().size() > 1;
    }
}
