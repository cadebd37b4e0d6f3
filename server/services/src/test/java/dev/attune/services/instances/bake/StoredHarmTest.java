package dev.attune.services.instances.bake;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.health.compare.Harm;
import dev.attune.health.work.Symptom;
import dev.attune.health.work.WorkKind;
import java.util.List;
import org.junit.jupiter.api.Test;

final class StoredHarmTest {
    @Test
    void outgoingCalls_areStoredAsCallsThatMayBeRetries() {
        Harm harm = new Harm(Symptom.FAILS, "cards", List.of(), 0, 1, 50, false, WorkKind.OUTGOING);

        StoredHarm stored = StoredHarm.of(harm);

        assertThat(stored.work()).isEqualTo(WorkKind.CALLS);
        assertThat(stored.mayBeRetries()).isTrue();
        assertThat(stored.toHarm()).isEqualTo(harm);
    }
}
