package dev.attune.services.delivery.rollouts;

import static dev.attune.api.ApiValues.orEmpty;
import static java.util.Objects.requireNonNullElse;

import dev.attune.api.rollouts.StartRolloutRequest;
import dev.attune.config.edit.KeyEdit;
import dev.attune.config.release.ReleaseMetadata;
import dev.attune.config.settings.DeliveryDefaults;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import dev.attune.model.rollout.RestartScope;
import dev.attune.rollout.plan.Deadlines;
import dev.attune.rollout.plan.Quorum;
import dev.attune.rollout.plan.RestartPlan;
import dev.attune.rollout.plan.Stage;
import dev.attune.rollout.plan.Strategy;
import dev.attune.services.files.FileRequests;
import dev.attune.services.write.edits.FileEdit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Validates the body that starts a rollout and applies its defaults. An invalid body fails with {@code INVALID_ARGUMENT}. */
public final class RolloutRequestReader {
    /** How long an instance may be disconnected by default. */
    static final long LOST_MILLIS = 20_000;

    private static final String POLICY = "policy";
    private static final double PHASE_SECONDS = 30;

    private static final double STAGE_SECONDS = 10;
    private static final double VERDICT_SECONDS = 1_800;
    private static final int GUARDS_MAX = 16 << 10;

    private final StartRolloutRequest body;
    private final StartRolloutRequest.Deadlines seconds;
    private final StartRolloutRequest.Tolerance tolerance;
    private final boolean guarded;

    public RolloutRequestReader(StartRolloutRequest body) {
        this.body = body;
        this.seconds = requireNonNullElse(
                body.seconds(), new StartRolloutRequest.Deadlines(null, null, null, null, null, null));
        this.tolerance = requireNonNullElse(body.tolerance(), new StartRolloutRequest.Tolerance(null, null, null));
        this.guarded = !orEmpty(body.guards()).isBlank();
    }

    /** Returns everything but the files. */
    public RolloutRequest toRequest(String message) {
        return new RolloutRequest(
                toChoice(),
                FileRequests.checked(this::toStrategy),
                message,
                orEmpty(body.webhook()),
                toMillis(seconds.lost(), LOST_MILLIS / 1000.0),
                toTaken(),
                toGuards(),
                body.restart() == null ? null : toRestarts(body.restart(), RestartScope.CHANGED));
    }

    List<FileEdit> toEdits(String environment) {
        return orEmpty(body.files()).stream()
                .map(each -> toEdit(environment, each))
                .toList();
    }

    private static FileEdit toEdit(String environment, StartRolloutRequest.Edit edit) {
        Coordinate file = FileRequests.checked(() -> new Coordinate(
                environment,
                orEmpty(edit.application()),
                requireNonNullElse(edit.cluster(), Coordinate.DEFAULT_CLUSTER),
                orEmpty(edit.file())));
        long base = requireNonNullElse(edit.base(), ReleaseMetadata.ANY_BASE);
        List<FileEdit> given = new ArrayList<>();
        Bytes content = FileRequests.decodeContent(edit.text(), edit.base64());
        if (content != null) given.add(new FileEdit.Put(file, base, content));
        if (edit.set() != null && !edit.set().isEmpty())
            given.add(new FileEdit.EditKeys(file, base, toKeyEdits(edit.set())));
        if (edit.release() != null) given.add(new FileEdit.RollBack(file, base, edit.release()));
        if (Boolean.TRUE.equals(edit.delete())) given.add(new FileEdit.Delete(file, base, false));
        if (given.size() == 1) return given.get(0);
        throw FileRequests.invalid("file: " + given.size() + " of text, set, release and delete (expected: 1)");
    }

    static RestartPlan toRestarts(StartRolloutRequest.Restart restart, RestartScope scope) {
        if (Boolean.FALSE.equals(restart.enabled())) return RestartPlan.DEFAULT;
        long timeout = toMillis(restart.timeoutSeconds(), RestartPlan.DEFAULT.timeoutMillis() / 1000.0);
        return FileRequests.checked(() -> new RestartPlan(
                Boolean.TRUE.equals(restart.all()) ? RestartScope.ALL : scope,
                requireNonNullElse(restart.batch(), RestartPlan.DEFAULT.batch()),
                timeout));
    }

    private static List<KeyEdit> toKeyEdits(Map<String, String> values) {
        return values.entrySet().stream()
                .map(each -> KeyEdit.set(each.getKey(), each.getValue()))
                .toList();
    }

    private Strategy toStrategy() {
        long apply = toMillis(seconds.apply(), PHASE_SECONDS);
        long undo = toMillis(seconds.undo(), PHASE_SECONDS);
        return switch (requireNonNullElse(body.strategy(), "atomic")) {
            // A policy replaces this strategy with its own.
            case "atomic", POLICY ->
                new Strategy.Atomic(
                        Quorum.percent(requireNonNullElse(body.quorumPercent(), 100)),
                        new Deadlines(
                                toMillis(seconds.prepare(), PHASE_SECONDS),
                                toMillis(seconds.stage(), PHASE_SECONDS),
                                apply,
                                undo));
            case "progressive" ->
                new Strategy.Progressive(
                        toStages(),
                        new Strategy.Tolerance(
                                requireNonNullElse(tolerance.lost(), 0), requireNonNullElse(tolerance.refused(), 0)),
                        apply,
                        toMillis(seconds.verdict(), guarded ? VERDICT_SECONDS : PHASE_SECONDS),
                        toUndecided(),
                        undo);
            case "checked" ->
                new Strategy.Checked(
                        toMillis(seconds.prepare(), DeliveryDefaults.DEFAULT.voteSeconds()), apply, undo, false);
            case "immediate" -> new Strategy.Immediate(apply, undo);
            default ->
                throw FileRequests.invalid(
                        "strategy: unknown (expected: checked, atomic, progressive, immediate or policy)");
        };
    }

    private List<Stage> toStages() {
        var stages = orEmpty(body.stages());
        if (!stages.isEmpty()) return stages.stream().map(this::toStage).toList();
        long millis = toMillis(null, STAGE_SECONDS);
        return List.of(
                Stage.count(1, millis, guarded),
                Stage.percent(10, millis, guarded),
                Stage.percent(30, millis, guarded));
    }

    private Stage toStage(StartRolloutRequest.Stage stage) {
        return new Stage(
                requireNonNullElse(stage.count(), 0),
                (int) Math.round(requireNonNullElse(stage.percent(), 0.0) * 100),
                toMillis(stage.seconds(), STAGE_SECONDS),
                guarded || Boolean.TRUE.equals(stage.judged()));
    }

    private Strategy.Progressive.Undecided toUndecided() {
        return switch (requireNonNullElse(tolerance.inconclusive(), "hold")) {
            case "hold" -> Strategy.Progressive.Undecided.PAUSE;
            case "revert" -> Strategy.Progressive.Undecided.UNDO;
            default -> throw FileRequests.invalid("inconclusive: unknown (expected: hold or revert)");
        };
    }

    private String toGuards() {
        if (!guarded) return "";
        String guards = orEmpty(body.guards());
        if (guards.length() > GUARDS_MAX)
            throw FileRequests.invalid("guards: " + guards.length() + " characters (expected: <= " + GUARDS_MAX + ")");
        if (!"progressive".equals(body.strategy())) throw FileRequests.invalid("guards: for strategy progressive only");
        return guards;
    }

    private RolloutRequest.Choice toChoice() {
        if (body.strategy() == null) return RolloutRequest.Choice.POLICY_OR_GIVEN;
        if (!body.strategy().equals(POLICY)) return RolloutRequest.Choice.GIVEN;
        if (body.stages() != null || body.tolerance() != null || body.quorumPercent() != null)
            throw FileRequests.invalid(
                    "stages, tolerance, quorumPercent: none with strategy policy, which has its own");
        return RolloutRequest.Choice.POLICY;
    }

    private RolloutRequest.Taken toTaken() {
        String word = requireNonNullElse(body.taken(), "refuse");
        for (RolloutRequest.Taken each : RolloutRequest.Taken.values())
            if (each.name().toLowerCase(Locale.ROOT).equals(word)) return each;
        throw FileRequests.invalid("taken: unknown (expected: refuse, queue or override)");
    }

    private static long toMillis(@Nullable Double seconds, double otherwise) {
        double value = requireNonNullElse(seconds, otherwise);
        if (!(value >= 0 && value * 1000 <= Deadlines.MILLIS_MAX))
            throw FileRequests.invalid("seconds: " + value + " (expected: 0.." + Deadlines.MILLIS_MAX / 1000 + ")");
        return Math.round(value * 1000);
    }
}
