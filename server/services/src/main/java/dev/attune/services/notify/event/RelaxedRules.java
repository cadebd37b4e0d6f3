package dev.attune.services.notify.event;

import dev.attune.config.record.Records;
import dev.attune.model.kv.Operation;
import dev.attune.model.kv.SystemKeys;
import java.util.List;

/** A change of an environment's settings that lowers approvals or ends a freeze. Add {@link #raise()} to its transaction. */
public record RelaxedRules(String environment, String author, List<String> changes) {
    /** Returns the operation that sends the notification. */
    public Operation raise() {
        return Operation.Put.of(SystemKeys.of("notify/rules/" + environment), Records.write(this));
    }
}
