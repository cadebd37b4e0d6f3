package dev.attune.workflows.retries;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.access.Principal;
import dev.attune.access.Role;
import dev.attune.config.audit.AuditRecord;
import dev.attune.config.audit.WriteRecord;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.StoreKeyspace;
import dev.attune.services.base.keyspace.Transactions;
import dev.attune.services.write.publish.FileServices;
import dev.attune.services.write.publish.WriteOptions;
import java.time.Clock;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class RetriedWriteTest {
    private static final Coordinate FILE = new Coordinate("prod", "orders", "default", "app.properties");
    private static final WriteOptions OPTIONS = WriteOptions.because("why");

    private final StoreKeyspace keyspace = new StoreKeyspace();
    private final FileServices files = FileServices.create(keyspace, Clock.systemUTC());

    @AfterEach
    void close() {
        keyspace.close();
    }

    @Test
    void writeThatTheBakeTimeHasUndone_hasFailed() {
        assertThat(writeAndRollBack(WriteRecord.UNDO_AUTHOR).failure())
                .isEqualTo("The write was undone by attune:bake-time.");
    }

    @Test
    void writeThatAPersonHasRolledBack_hasSucceeded() {
        assertThat(writeAndRollBack("bob").failure()).isNull();
    }

    private RetriedWrite writeAndRollBack(String undoer) {
        files.publisher().publish(toAdmin("ann"), FILE, Bytes.utf8("v=a\n"), OPTIONS);
        long number = files.publisher()
                .publish(toAdmin("ann"), FILE, Bytes.utf8("v=b\n"), OPTIONS)
                .revision();
        files.publisher().rollback(toAdmin(undoer), FILE, 1, OPTIONS);
        return new Transactions(new KeyspaceClient(keyspace)).run(view -> {
            String record = view.range(AuditRecord.range()).stream()
                    .filter(each -> each.createRevision() == number)
                    .map(each -> AuditRecord.idOf(each.key()))
                    .findFirst()
                    .orElseThrow();
            return RetriedWrite.read(view, files.pipeline().rolloutIndex(), number, record)
                    .orElseThrow();
        });
    }

    private static Principal toAdmin(String name) {
        return new Principal(name, Optional.of(Role.ADMIN), "");
    }
}
