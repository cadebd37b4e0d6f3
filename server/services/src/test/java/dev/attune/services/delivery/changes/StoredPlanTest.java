package dev.attune.services.delivery.changes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.api.changes.ChangeComment;
import dev.attune.config.record.Records;
import dev.attune.http.Json;
import dev.attune.model.Bytes;
import org.junit.jupiter.api.Test;

/** The stored forms of release plans and comments stay readable. */
final class StoredPlanTest {
    @Test
    void storedPlan_isWrittenBackUnchanged() {
        Bytes stored = Bytes.utf8("""
                {"rollout":{"strategy":"progressive","stages":[{"count":1}]},"atMillis":5,"authorMayRelease":true,"scheduled":null}""");

        assertThat(Json.tree(Records.write(Records.read(stored, ReleasePlan.class))))
                .isEqualTo(Json.tree(stored));
    }

    @Test
    void storedComment_isRead() {
        Bytes stored = Bytes.utf8("{\"author\":\"ci\",\"created\":\"2026-01-01T00:00:00Z\",\"text\":\"ok\"}");

        assertThat(Records.read(stored, ChangeComment.class))
                .isEqualTo(new ChangeComment("ci", "2026-01-01T00:00:00Z", "ok"));
    }
}
