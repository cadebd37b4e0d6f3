package dev.attune.services.notify.event;

import dev.attune.config.record.Records;
import dev.attune.model.kv.Operation;
import dev.attune.model.kv.SystemKeys;
import java.util.List;

/**
 * A release that bypasses approvals and freezes. Add {@link #raise()} to its transaction.
 *
 * @param files the first {@link Notification#FILES_MAX} files, with their release numbers
 */
public record EmergencyRelease(
        String environment,
        String author,
        String reason,
        List<String> applications,
        List<Notification.ReleasedFile> files) {
    public EmergencyRelease {
        applications = applications.stream().distinct().toList();
        files = files.stream().limit(Notification.FILES_MAX).toList();
    }

    /** Returns the operation that sends the notification. */
    public Operation raise() {
        return Operation.Put.of(SystemKeys.of("notify/emergency/" + environment), Records.write(this));
    }
}
