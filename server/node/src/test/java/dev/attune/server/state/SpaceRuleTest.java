package dev.attune.server.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.attune.config.audit.AuditLink;
import dev.attune.config.release.FileKeys;
import dev.attune.config.settings.EnvironmentSettings;
import dev.attune.consensus.StateMachine;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.ConfigCodec;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.Release;
import dev.attune.model.config.ReleaseKind;
import dev.attune.model.kv.Operation;
import dev.attune.model.wire.Encoder;
import dev.attune.services.base.audit.Audit;
import dev.attune.storage.disk.DiskRoom;
import dev.attune.store.Command;
import dev.attune.store.CommandCodec;
import dev.attune.store.InMemoryRevisionStore;
import dev.attune.store.Store;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class SpaceRuleTest {
    private static final long INDEX_BYTES_MAX = 20_000;
    private static final Operation RECORD = new Audit(Clock.systemUTC()).record("ada", "file.delete", "a", "");

    private final StateHost host = new StateHost(Store.open(new InMemoryRevisionStore()));
    private final SpaceRule rule = new SpaceRule(host, DiskRoom.endless(), INDEX_BYTES_MAX);

    @BeforeEach
    void fill() {
        for (int i = 0; i < 1_000 && host.indexBytes() < INDEX_BYTES_MAX; i++) write(all(put("k" + i)));
    }

    @AfterEach
    void close() {
        host.close();
    }

    @Test
    void full_newKeysAreRefused() {
        for (Command adding : List.of(all(put("new")), all(put("k0"), put("new")), all(put("k0"), RECORD)))
            assertThatThrownBy(() -> rule.check(adding))
                    .isInstanceOfSatisfying(
                            AttuneException.class, e -> assertThat(e.code()).isEqualTo(ErrorCode.NO_SPACE))
                    .hasMessageContainingAll("ATTUNE_HEAP", "--keep-releases");
    }

    @Test
    void full_whatIsThereIsChangedAndDeleted() {
        for (Command taken : List.of(all(put("k0")), all(delete("k0"), RECORD), new Command.GrantLease(1, 1_000)))
            assertThatCode(() -> rule.check(taken)).doesNotThrowAnyException();
    }

    @Test
    void deletedKeys_giveRoomOnceTheyAreForgotten() {
        write(all(delete("k1"), delete("k2")));
        write(all(put("k0")));
        assertThatThrownBy(() -> rule.check(all(put("new")))).isInstanceOf(AttuneException.class);

        write(new Command.Compact(host.revision()));

        assertThatCode(() -> rule.check(all(put("new")))).doesNotThrowAnyException();
    }

    @Test
    void full_rollbacksAndSettingsUseTheReserve() {
        Command rollback = all(release(ReleaseKind.ROLLBACK), RECORD);
        assertThatThrownBy(() -> rule.check(all(release(ReleaseKind.NORMAL), RECORD)))
                .hasMessageContaining("key index");
        assertThatCode(() -> rule.check(rollback)).doesNotThrowAnyException();

        for (int i = 0; host.indexBytes() < INDEX_BYTES_MAX * 105 / 100; i++)
            write(all(Operation.Put.of(EnvironmentSettings.key("env" + i), Bytes.EMPTY), RECORD));

        assertThatThrownBy(() -> rule.check(rollback)).hasMessageContaining("key index");
        Command chaining = all(
                Operation.Put.of(AuditLink.range(1, 2).start(), Bytes.EMPTY),
                Operation.Put.of(AuditLink.Head.key(), Bytes.EMPTY));
        assertThatCode(() -> rule.check(chaining))
                .as("the audit log stays readable")
                .doesNotThrowAnyException();
    }

    @ParameterizedTest
    @CsvSource({"1600, true, true", "1599, false, true", "900, false, true", "899, false, false"})
    void fullDisk_refusesContentFirst_thenRollbacksAndSettings_andNeverDeletes(
            long free, boolean takesContent, boolean takesRollbacks) {
        var onDisk = new SpaceRule(host, new DiskRoom(Path.of("/data"), () -> free, 1_600, 0), 1L << 30);
        Predicate<Command> takes = command -> {
            AttuneException refusal = catchThrowableOfType(AttuneException.class, () -> onDisk.check(command));
            if (refusal == null) return true;
            assertThat(refusal.code()).isEqualTo(ErrorCode.NO_SPACE);
            assertThat(refusal).hasMessageContainingAll("/data", "--keep-releases");
            return false;
        };
        Operation eitherBranch = new Operation.Txn(List.of(), List.of(delete("k0")), List.of(put("k0")));
        Operation settings = Operation.Put.of(EnvironmentSettings.key("prod"), Bytes.EMPTY);

        assertThat(List.of(
                        all(put("k0")),
                        all(eitherBranch),
                        all(release(ReleaseKind.NORMAL)),
                        new Command.GrantLease(1, 1_000)))
                .allMatch(each -> takes.test(each) == takesContent);
        assertThat(List.of(all(release(ReleaseKind.ROLLBACK), RECORD), all(settings, RECORD)))
                .allMatch(each -> takes.test(each) == takesRollbacks);
        assertThat(List.of(all(delete("k0"), RECORD), new Command.Compact(7))).allMatch(takes);
    }

    @Test
    void overwrites_areRefusedWhenTheirHistoryIsFull_untilItIsCompacted() {
        assertThatThrownBy(() -> {
                    for (int i = 0; i < 1_000; i++) write(all(put("k0")));
                })
                .hasMessageContaining("history of raw keys");
        write(all(delete("k1")));

        write(new Command.Compact(host.revision()));

        assertThat(host.historyBytes()).isZero();
        write(all(put("k0")));
    }

    @Test
    void leases_areLimited() {
        for (int id = 1; id <= 10; id++) write(new Command.GrantLease(id, 1_000));
        Command another = new Command.GrantLease(11, 1_000);

        assertThatThrownBy(() -> rule.check(another)).hasMessageContaining("10 leases");
        write(new Command.RevokeLease(1));
        assertThatCode(() -> rule.check(another)).doesNotThrowAnyException();
    }

    private static Operation release(ReleaseKind kind) {
        Release release = new Release(2, kind, "ada", "", 1, 1, 1, "0".repeat(64), "0".repeat(32), Bytes.EMPTY);
        return Operation.Put.of(
                FileKeys.release(new Coordinate("prod", "orders", "default", "a.yaml"), 2),
                ConfigCodec.write(new Encoder(), release).toBytes());
    }

    private void write(Command command) {
        rule.check(command);
        host.apply(List.of(new StateMachine.Committed(host.appliedIndex() + 1, 1, CommandCodec.encode(command))));
    }

    private static Command all(Operation... operations) {
        return new Command.Mutate(null, new Operation.Txn(List.of(), List.of(operations), List.of()));
    }

    private static Operation put(String key) {
        return Operation.Put.of(Bytes.utf8(key), Bytes.utf8("1"));
    }

    private static Operation delete(String key) {
        return Operation.Delete.of(Bytes.utf8(key));
    }
}
