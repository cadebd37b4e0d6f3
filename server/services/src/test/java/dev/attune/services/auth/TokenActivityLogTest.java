package dev.attune.services.auth;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.access.Principal;
import dev.attune.access.Role;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.base.keyspace.StoreKeyspace;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class TokenActivityLogTest {
    private static final Principal ROOT = Callers.administrator("root");
    private final StoreKeyspace store = new StoreKeyspace();
    private final KeyspaceClient reads = new KeyspaceClient(store);

    @AfterEach
    void close() {
        store.close();
    }

    private TokenService startOn(int day) {
        return new TokenService(store, Clock.fixed(Instant.parse("2027-03-0" + day + "T12:00:00Z"), ZoneOffset.UTC));
    }

    private TokenService.Created create() {
        return startOn(1).create(ROOT, "app", Role.READER, Optional.empty(), Scope.NONE);
    }

    private static String describe(TokenService node) {
        return node.listWithActivity(
                        ROOT, (token, use) -> Objects.requireNonNull(use).lastUsed() + " " + use.unusedSince())
                .get(0);
    }

    @Test
    void manyRequests_costOneWriteADay_andALateNodeKeepsTheLaterDay() {
        Optional<String> token = Optional.of(create().token());
        long before = reads.readRevision(ReadLevel.LINEARIZABLE);
        TokenService node = startOn(2);
        node.authenticate(token).join();
        assertThat(describe(node)).isEqualTo("2027-03-02 null");
        assertThat(reads.readRevision(ReadLevel.LINEARIZABLE)).isEqualTo(before);

        for (TokenService each : List.of(node, node, startOn(2), startOn(1))) {
            each.authenticate(token).join();
            each.activity().flush(List.of());
        }
        assertThat(reads.readRevision(ReadLevel.LINEARIZABLE)).isEqualTo(before + 1);
        assertThat(describe(startOn(3))).isEqualTo("2027-03-02 null");
    }

    @Test
    void openStream_countsAsUse_untilTheTokenIsRevoked() {
        String id = create().record().id();
        startOn(4).activity().flush(List.of(id, "", "workload"));
        assertThat(describe(startOn(5))).isEqualTo("2027-03-04 null");

        startOn(5).revoke(ROOT, id);
        startOn(5).activity().flush(List.of(id));
        assertThat(reads.one(TokenActivityLog.key(id), ReadLevel.LINEARIZABLE)).isEmpty();
    }

    @Test
    void daysWithoutRecording_doNotCountAsUnused() {
        create();
        startOn(3).activity().flush(List.of());
        startOn(4).activity().flush(List.of());
        assertThat(describe(startOn(5))).isEqualTo("null 2027-03-03");
        assertThat(describe(startOn(8))).isEqualTo("null 2027-03-08");
    }
}
