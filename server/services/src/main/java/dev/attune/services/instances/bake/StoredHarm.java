package dev.attune.services.instances.bake;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.attune.health.compare.Harm;
import dev.attune.health.work.Symptom;
import dev.attune.health.work.WorkKind;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The stored form of a {@link Harm}. The names are stored.
 *
 * @param symptom replaces {@code kind} in the records of earlier versions; otherwise null
 * @param work null for requests
 * @param mayBeRetries null for false
 * @param outgoing null for false. Such harm is stored as calls that may be retries
 */
record StoredHarm(
        Symptom kind,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Symptom symptom,
        String subject,
        List<String> instances,
        double before,
        double after,
        long count,
        boolean sure,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable WorkKind work,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Boolean mayBeRetries,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Boolean outgoing) {
    static StoredHarm of(Harm harm) {
        boolean isOutgoing = harm.kind() == WorkKind.OUTGOING;
        WorkKind work = isOutgoing ? WorkKind.CALLS : harm.kind();
        return new StoredHarm(
                harm.symptom(),
                null,
                harm.subject(),
                harm.instances(),
                harm.before(),
                harm.after(),
                harm.count(),
                harm.sure(),
                work == WorkKind.REQUESTS ? null : work,
                harm.mayBeRetries() || isOutgoing ? Boolean.TRUE : null,
                isOutgoing ? Boolean.TRUE : null);
    }

    Harm toHarm() {
        boolean isOutgoing = Boolean.TRUE.equals(outgoing);
        return new Harm(
                symptom == null ? kind : symptom,
                subject,
                instances,
                before,
                after,
                count,
                sure,
                isOutgoing ? WorkKind.OUTGOING : work == null ? WorkKind.REQUESTS : work,
                !isOutgoing && Boolean.TRUE.equals(mayBeRetries));
    }
}
