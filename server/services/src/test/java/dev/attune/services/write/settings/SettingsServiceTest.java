package dev.attune.services.write.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.attune.access.Principal;
import dev.attune.access.Role;
import dev.attune.config.change.Change;
import dev.attune.config.change.ChangeEdit;
import dev.attune.config.change.ChangeState;
import dev.attune.config.settings.DeliveryDefaults;
import dev.attune.config.settings.EnvironmentSettings;
import dev.attune.config.settings.FileSettings;
import dev.attune.config.settings.ProtectionGuard;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import dev.attune.model.kv.Operation;
import dev.attune.services.base.audit.Audit;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.RacingKeyspace;
import dev.attune.services.base.keyspace.StoreKeyspace;
import dev.attune.store.Command;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class SettingsServiceTest {

    @Test
    void settingsOfANewFile_cannotChangeWhenItsChangeIsSubmittedMeanwhile() {
        Principal publisher = new Principal("bob", Optional.of(Role.PUBLISHER), "");
        FileSettings publicFile = new FileSettings(true, "", List.of(), "");
        List<ChangeEdit> edits = List.of(new ChangeEdit("orders", "default", "a.yaml", false, 0, null));
        Change submitted = new Change("1", ChangeState.REVIEW, "bob", "", 1, edits, List.of(), 0, "", List.of());
        try (StoreKeyspace store = new StoreKeyspace()) {
            put(store, EnvironmentSettings.key("prod"), new EnvironmentSettings(1, List.of(), 0, 0).encode());
            Runnable submit = () -> put(store, Change.key("prod", "1"), submitted.encode());
            SettingsService settings = new SettingsService(
                    new KeyspaceClient(new RacingKeyspace(store, submit)), new Audit(Clock.systemUTC()));

            assertThatThrownBy(() -> settings.update(
                            publisher, new Coordinate("prod", "orders", "default", "a.yaml"), old -> publicFile))
                    .hasMessageContaining("requires approvals");
        }
    }

    @Test
    void removalOfAGuardOfTheProtection_isARelaxation() {
        var guarded = EnvironmentSettings.NONE.withDelivery(new DeliveryDefaults(
                null, 2, true, null, List.of(new ProtectionGuard("*", "lag", "Lag", null, null, false))));
        assertThat(guarded.listRelaxedBy(guarded.withDelivery(guarded.delivery().withGuards(List.of())), 0))
                .containsExactly("guard lag removed or changed");
    }

    private static void put(StoreKeyspace store, Bytes key, Bytes value) {
        store.write(new Command.Mutate(null, Operation.Put.of(key, value))).join();
    }
}
