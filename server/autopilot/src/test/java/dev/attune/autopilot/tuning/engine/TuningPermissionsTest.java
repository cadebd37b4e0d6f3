package dev.attune.autopilot.tuning.engine;

import dev.attune.access.Permission;
import dev.attune.access.Verb;
import dev.attune.autopilot.tuning.describe.PolicyDescriptionService;
import dev.attune.autopilot.tuning.service.BacktestService;
import dev.attune.autopilot.tuning.service.DecisionService;
import dev.attune.autopilot.tuning.service.OverrideService;
import dev.attune.autopilot.tuning.service.PolicyQueryService;
import dev.attune.autopilot.tuning.state.PolicyId;
import dev.attune.services.auth.ServiceMatrix;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** What callers may do with policies. */
final class TuningPermissionsTest {
    private static final Set<Verb> READ = Set.of(Verb.READ);
    private static final Set<Verb> RELEASE = Set.of(Verb.RELEASE);
    private static final PolicyId POLICY = TuningFixture.QUEUE;

    // Other services call these methods after they have checked the caller.
    private final ServiceMatrix matrix = new ServiceMatrix(
            "PolicyQueryService.decision", "PolicyQueryService.decisions", "PolicyQueryService.replays");

    @Test
    void everyMethod_asksForItsRights() {
        try (TuningFixture bed = new TuningFixture()) {
            views(bed.views);
            decisions(bed.commands, bed.lab);
            holds(bed.holds);
            var descriptions = new PolicyDescriptionService(bed.reads, bed.views, bed.files.policyCache());
            matrix.row("PolicyDescriptionService.describe/2", READ, by -> descriptions.describe(by, POLICY));
            matrix.row(
                    "PolicyDescriptionService.listMeasurements/3",
                    READ,
                    by -> descriptions.listMeasurements(by, POLICY, 9));

            matrix.check(
                    PolicyQueryService.class,
                    PolicyDescriptionService.class,
                    DecisionService.class,
                    BacktestService.class,
                    OverrideService.class);
        }
    }

    private void views(PolicyQueryService views) {
        matrix.row("PolicyQueryService.list/2", READ, by -> views.list(by, "prod"));
        matrix.row("PolicyQueryService.one/2", READ, by -> views.one(by, POLICY));
        matrix.row("PolicyQueryService.decisions/5", READ, by -> views.decisions(by, POLICY, 0, 10, true));
        matrix.row("PolicyQueryService.explain/3", READ, by -> views.explain(by, POLICY, 1));
    }

    private void decisions(DecisionService decisions, BacktestService lab) {
        matrix.row("DecisionService.approve/3", Set.of(Verb.APPROVE), by -> decisions.approve(by, POLICY, 1));
        matrix.row(
                "DecisionService.reject/4",
                Set.of(Verb.APPROVE),
                ServiceMatrix.run(by -> decisions.reject(by, POLICY, 1, "")));
        matrix.row("DecisionService.revert/4", Set.of(Verb.ROLLBACK), by -> decisions.revert(by, POLICY, 1, ""));
        matrix.row(
                "BacktestService.backtest/4",
                READ,
                by -> lab.backtest(by, TuningFixture.POLICIES, TuningFixture.POLICY, 1_000));
    }

    private void holds(OverrideService holds) {
        matrix.row("OverrideService.pause/4", RELEASE, by -> holds.pause(by, POLICY, 0, ""));
        matrix.row("OverrideService.resume/2", RELEASE, ServiceMatrix.run(by -> holds.resume(by, POLICY)));
        matrix.row(
                "OverrideService.pin/6",
                Set.of(Verb.EDIT, Verb.RELEASE),
                by -> holds.pin(by, TuningFixture.FILE, "queue.size", Optional.of("64"), 0, ""));
        matrix.row(
                "OverrideService.unpin/4",
                RELEASE,
                ServiceMatrix.run(by -> holds.unpin(by, "prod", "orders", "queue.size")));
        matrix.row("OverrideService.pins/3", READ, by -> holds.pins(by, "prod", "orders"));
        matrix.row("OverrideService.killSwitches/1", Permission.KNOWN, holds::killSwitches);
        matrix.row("OverrideService.switchOff/5", RELEASE, by -> holds.switchOff(by, "prod", "orders", 0, ""));
        matrix.row(
                "OverrideService.switchOn/3",
                Set.of(Verb.ADMIN),
                ServiceMatrix.run(by -> holds.switchOn(by, "prod", "")));
    }
}
