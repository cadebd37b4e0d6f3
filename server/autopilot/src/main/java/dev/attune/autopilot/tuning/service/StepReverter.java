package dev.attune.autopilot.tuning.service;

import dev.attune.access.Principal;
import dev.attune.autopilot.tuning.state.DecisionEntry;
import dev.attune.autopilot.tuning.state.PolicyContext;
import dev.attune.autopilot.tuning.state.PolicyId;
import dev.attune.model.AttuneException;
import dev.attune.model.config.Coordinate;
import dev.attune.services.node.autopilot.Decided;
import dev.attune.services.node.autopilot.Decisions;
import dev.attune.services.node.autopilot.TuningSteps;
import java.time.Clock;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Takes tuning steps back for the bake time. Thread-safe; blocks. */
public final class StepReverter implements TuningSteps {
    private static final Logger LOG = LoggerFactory.getLogger(StepReverter.class);
    private static final int DECISIONS_MAX = 200;

    private final Decisions newest;
    private final PolicyQueryService views;
    private final DecisionService decisions;
    private final Clock clock;

    public StepReverter(Decisions newest, PolicyQueryService views, DecisionService decisions, Clock clock) {
        this.newest = newest;
        this.views = views;
        this.decisions = decisions;
        this.clock = clock;
    }

    @Override
    public Optional<Decided> find(Principal caller, Coordinate file, long release) {
        return newest.newest(caller, file.environment(), file.application()).stream()
                .filter(each -> each.file().equals(file) && each.release() == release)
                .findFirst();
    }

    @Override
    public boolean takeBack(Principal caller, Decided step, String reason) {
        PolicyId id = new PolicyId(step.file().environment(), step.file().application(), step.policy());
        try {
            PolicyContext at = views.one(caller, id);
            long now = clock.millis();
            if (at.policy().spec().offValue().isPresent()
                    || !at.app().describeOff(at.policy(), now).isEmpty()
                    || !at.snapshot().pinned(id, step.key(), now).isEmpty()) return false;
            for (PolicyQueryService.Shown each : views.decisions(id, 0, DECISIONS_MAX, false)) {
                DecisionEntry entry = each.entry();
                if (entry.number() >= step.number() && entry.made().release() > 0)
                    decisions.revert(caller, id, entry.number(), reason);
            }
            return true;
        } catch (AttuneException e) {
            LOG.warn("event=automatic-revert-failed policy={} decision={} code={}", id, step.number(), e.code());
            return false;
        }
    }
}
