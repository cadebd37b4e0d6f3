package dev.attune.config.audit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.model.Bytes;
import java.util.List;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

final class AuditRecordTest {
    @Property(tries = 100, seed = "4711")
    void addedWrite_isStoredAsIfEncodedWithTheRecord(@ForAll String text) {
        AuditRecord record = AuditRecord.of(1, "a", text + "}", "file.publish", text, text + "}");
        WriteRecord write = new WriteRecord("prod", 1, text, "", 0, true, List.of());

        Bytes added = AuditRecord.addWrite(record.encode(), write);

        assertThat(added).isEqualTo(record.withWrite(write).encode());
        assertThat(AuditRecord.addWrite(added, write.withoutFiles()))
                .isEqualTo(record.withWrite(write.withoutFiles()).encode());
    }
}
