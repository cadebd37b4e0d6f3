package dev.attune.config.audit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.config.audit.WriteRecord.Action;
import dev.attune.config.audit.WriteRecord.Edit;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class AuditRecordTest {
    private static final Coordinate FILE = new Coordinate("prod", "orders", "eu", "conf.d/file");
    private static final Edit RELEASE = new Edit(FILE, Action.RELEASE, 1, 2);
    // The free texts of a record must not pass for its fields.
    private static final String DECOY = "\"who\":\"x\",\"write\":{\"file\":{\"file\":\"x\"},\"action\":\"RELEASE\"\\";

    @ParameterizedTest
    @ValueSource(strings = {"alice", "张三 (ci)", ""})
    void singleRelease_isReadWithoutDecoding(String who) {
        assertThat(AuditRecord.findSingleRelease(encode(who, RELEASE)))
                .contains(new AuditRecord.SingleRelease(who, FILE.toString()));
    }

    @Test
    void otherRecords_areNoSingleRelease() {
        assertThat(List.of(
                        encode("a\"b", RELEASE),
                        encode("alice"),
                        encode("alice", RELEASE, RELEASE),
                        encode("alice", new Edit(FILE, Action.TUNING, 1, 2)),
                        encode("alice", new Edit(FILE, Action.CANARY_RELEASE, 1, 2)),
                        AuditRecord.of(1, "u", "alice", "RELEASE", DECOY, DECOY).encode()))
                .allMatch(each -> AuditRecord.findSingleRelease(each).isEmpty());
    }

    private static Bytes encode(String who, Edit... edits) {
        return AuditRecord.setWrite(
                AuditRecord.of(1, "u", who, "file.publish", DECOY, DECOY).encode(),
                new WriteRecord("other", 1, DECOY, "", 0, false, List.of(edits), null));
    }
}
