package dev.attune.services.bake;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.attune.health.bake.Harm;
import dev.attune.health.work.Symptom;
import dev.attune.health.work.WorkKind;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A {@link Harm} in a form that 07348159 can read too. The names are stored.
 *
 * @param kind the nearest symptom that this version knows, with figures of the same meaning
 * @param symptom null if it is {@code kind}
 * @param work null for requests
 * @param mayBeRetries null for false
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
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Boolean mayBeRetries) {

    static StoredHarm of(Harm harm) {
        Symptom kind =
                switch (harm.symptom()) {
                    case UNREADY -> Symptom.DIES;
                    case ABANDONED -> Symptom.FAILS;
                    case DIES, FAILS, REJECTS, REDIRECTS, SILENT, SLOWS, NEW_ERROR -> harm.symptom();
                };
        return new StoredHarm(
                kind,
                kind == harm.symptom() ? null : harm.symptom(),
                harm.subject(),
                harm.instances(),
                harm.before(),
                harm.after(),
                harm.count(),
                harm.sure(),
                harm.kind() == WorkKind.REQUESTS ? null : harm.kind(),
                harm.mayBeRetries() ? Boolean.TRUE : null);
    }

    Harm toHarm() {
        return new Harm(
                symptom == null ? kind : symptom,
                subject,
                instances,
                before,
                after,
                count,
                sure,
                work == null ? WorkKind.REQUESTS : work,
                Boolean.TRUE.equals(mayBeRetries));
    }
}
