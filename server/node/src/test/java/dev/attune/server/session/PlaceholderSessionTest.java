package dev.attune.server.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.attune.access.Principal;
import dev.attune.client.AttuneClient;
import dev.attune.client.config.Config;
import dev.attune.config.settings.FileSettings;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.FileContent;
import dev.attune.model.config.FileLayer;
import dev.attune.model.config.InstanceSpec;
import dev.attune.services.auth.Callers;
import dev.attune.services.base.audit.Audit;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.StoreKeyspace;
import dev.attune.services.instances.subscribe.SharedSubscriptions;
import dev.attune.services.write.publish.FileServices;
import dev.attune.services.write.publish.WriteOptions;
import dev.attune.services.write.settings.SettingsService;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The SDK gets files as they are written, and resolves their placeholders. */
@Tag("full")
final class PlaceholderSessionTest {
    private static final Principal ADA = Callers.administrator("ada");
    private static final InstanceSpec ORDERS = InstanceSpec.of("i1", "prod", "orders");
    private static final String VARIABLE = "PlaceholderSessionTest.host";

    private final ExecutorService workers = Executors.newFixedThreadPool(2);
    private final StoreKeyspace store = new StoreKeyspace();
    private final InMemoryKeyspace keyspace = new InMemoryKeyspace();
    private final FileServices files = FileServices.create(store, Clock.systemUTC());
    private final SharedSubscriptions subscriptions = new SharedSubscriptions(store, workers);

    @AfterEach
    void stop() {
        System.clearProperty(VARIABLE);
        store.close();
        keyspace.close();
        workers.shutdownNow();
    }

    @Test
    void program_resolvesOverAllThatItReadsAndItsOwnSurroundings() {
        System.setProperty(VARIABLE, "db7");
        put("orders", "app.yaml", "url: //${" + VARIABLE + ":localhost}/${name}\nplain: $${name}\nid: ${nowhere}\n");
        put("orders", "other.yaml", "name: shop\n");

        try (SessionMember member = member();
                AttuneClient client = client(member);
                Config config = client.config(ORDERS)) {
            assertThat(config.snapshot().keys())
                    .isEqualTo(Map.of("url", "//db7/shop", "plain", "${name}", "id", "${nowhere}", "name", "shop"));
            assertThat(file(config).keys()).containsEntry("url", "//db7/shop");

            put("orders", "other.yaml", "name: store\n");
            await().until(() -> config.getString("url", "").equals("//db7/store"));
        }
    }

    @Test
    void layers_areTheFileAndItsImportsAsWrittenWithWhatIsFixedNamed() {
        share("shared", "db.yaml");
        put("shared", "db.yaml", "host: db1\nport: ${PORT:1}\n");
        String text = "attune.import: shared/db.yaml\nurl: ${shared/db.yaml#host}:${port}\n";
        put("orders", "app.yaml", text);

        try (SessionMember member = member();
                AttuneClient client = client(member);
                Config config = client.config(ORDERS)) {
            FileContent file = file(config);
            assertThat(file.layers())
                    .extracting(FileLayer::file)
                    .containsExactly(at("orders", "app.yaml"), at("shared", "db.yaml"));
            FileLayer own = file.layers().get(0);
            assertThat(own.text().toUtf8()).isEqualTo(text);
            assertThat(own.replaced()).isEqualTo(Map.of("${shared/db.yaml#host}", "db1"));
            assertThat(own.fixed()).isFalse();
            assertThat(config.getString("url", "")).isEqualTo("db1:1");
        }
    }

    private static FileContent file(Config config) {
        return Objects.requireNonNull(config.snapshot().files().get("app.yaml"));
    }

    private SessionMember member() {
        return new SessionMember("c1", "m1", keyspace, subscriptions);
    }

    private static AttuneClient client(SessionMember member) {
        return AttuneClient.builder()
                .endpoints(member.endpoint())
                .token("reader")
                // A copy of another test's centre would be of a later revision.
                .snapshotDirectory(null)
                .startTimeout(Duration.ofMinutes(1))
                .build();
    }

    private static Coordinate at(String application, String file) {
        return new Coordinate("prod", application, "default", file);
    }

    private void share(String application, String file) {
        new SettingsService(new KeyspaceClient(store), new Audit(Clock.systemUTC()))
                .update(
                        ADA,
                        new Coordinate("prod", application, "default", file),
                        old -> new FileSettings(true, "", List.of(), ""));
    }

    private void put(String application, String file, String text) {
        files.publisher().publish(ADA, at(application, file), Bytes.utf8(text), WriteOptions.because(""));
    }
}
