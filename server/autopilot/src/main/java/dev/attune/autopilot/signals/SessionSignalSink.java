package dev.attune.autopilot.signals;

import dev.attune.access.Principal;
import dev.attune.model.AttuneException;
import dev.attune.model.config.InstanceSpec;
import dev.attune.model.session.ClientFrame;
import dev.attune.services.node.autopilot.InstanceMetricSink;
import java.util.List;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Passes the reports of SDK sessions to the {@link SignalService}. */
public final class SessionSignalSink implements InstanceMetricSink {
    private static final Logger LOG = LoggerFactory.getLogger(SessionSignalSink.class);

    private final SignalService signals;

    public SessionSignalSink(SignalService signals) {
        this.signals = signals;
    }

    @Override
    public void accept(Principal caller, InstanceSpec instance, ClientFrame.Measured report) {
        SignalOrigin origin = new SignalOrigin(
                new SignalScope(instance.environment(), instance.application()),
                instance.id(),
                new TreeMap<>(instance.labels()),
                "sdk");
        SignalBatch batch = new SignalBatch(origin, report.measurements(), report.lines());
        try {
            // The client gets no response. The list of sources shows when its reports do not arrive.
            signals.take(caller, List.of(batch), batch.bytes()).exceptionally(lost -> IngestResult.NOTHING);
        } catch (AttuneException e) {
            LOG.debug("event=signals-lost", e);
        }
    }
}
