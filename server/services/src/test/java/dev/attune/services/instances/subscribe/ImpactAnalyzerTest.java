package dev.attune.services.instances.subscribe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.config.instance.InstanceRecord;
import dev.attune.config.settings.FileSettings;
import dev.attune.http.memory.MemoryBudget;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.InstanceSpec;
import dev.attune.services.auth.Callers;
import dev.attune.services.base.audit.Audit;
import dev.attune.services.base.keyspace.Keyspace;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.StoreKeyspace;
import dev.attune.services.write.publish.FileServices;
import dev.attune.services.write.publish.WriteOptions;
import dev.attune.services.write.settings.SettingsService;
import java.lang.reflect.Proxy;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Every rollout asks for its instances each second, so the other applications of its environment must cost it next to nothing. */
final class ImpactAnalyzerTest {
    private final StoreKeyspace keyspace = StoreKeyspace.onCallingThreads();
    private final FileServices files = FileServices.create(keyspace, Clock.systemUTC());
    private final AtomicInteger reads = new AtomicInteger();
    private final AtomicInteger tasks = new AtomicInteger();
    private final ImpactAnalyzer impact =
            new ImpactAnalyzer(countReads(), MemoryBudget.ofHeap().files(), task -> {
                tasks.incrementAndGet();
                task.run();
            });
    private final List<InstanceRecord> instances = IntStream.range(0, 40)
            .mapToObj(i -> new InstanceRecord(
                    InstanceRecord.Spec.of(InstanceSpec.of("i", "prod", "app" + i)),
                    "n1",
                    1,
                    List.of(),
                    Map.of(),
                    List.of(),
                    false,
                    Map.of(),
                    false))
            .toList();

    @AfterEach
    void close() {
        keyspace.close();
    }

    @Test
    void otherApplications_takeNoTurnsOnTheWorkers_andAreReadOnlyOnce() {
        instances.forEach(each -> put(each.spec().application(), "a.yaml", "x: 1\n"));

        assertThat(findTouched("app7", "a.yaml")).containsExactly("app7");
        assertThat(tasks).as("waits behind the reports of metrics").hasValueLessThanOrEqualTo(2);

        reads.set(0);
        assertThat(findTouched("app8", "a.yaml")).containsExactly("app8");
        assertThat(reads).hasValueLessThanOrEqualTo(4);
    }

    @Test
    void importThatIsAddedOrRemovedLater_isSeen() {
        share("app3", "base.yaml");
        share("shared", "common.yaml");
        put("app3", "base.yaml", "x: 1\n");
        put("shared", "common.yaml", "y: 1\n");
        put("app5", "a.yaml", "y: 1\n");
        put("app6", "a.yaml", "attune.import: shared/common.yaml\n");
        assertThat(findTouched("app3", "base.yaml")).containsExactly("app3");

        put("app5", "a.yaml", "attune.import: app3/base.yaml\n");
        put("shared", "common.yaml", "attune.import: app3/base.yaml\n");
        assertThat(findTouched("app3", "base.yaml")).containsExactly("app3", "app5", "app6");

        put("app5", "a.yaml", "y: 2\n");
        assertThat(findTouched("app3", "base.yaml")).containsExactly("app3", "app6");
    }

    private List<String> findTouched(String application, String file) {
        return impact
                .findTouched(List.of(new Coordinate("prod", application, "default", file)), instances)
                .join()
                .stream()
                .map(each -> each.spec().application())
                .toList();
    }

    private void share(String application, String file) {
        new SettingsService(new KeyspaceClient(keyspace), new Audit(Clock.systemUTC()))
                .update(
                        Callers.administrator("ada"),
                        new Coordinate("prod", application, "default", file),
                        old -> new FileSettings(true, "", List.of(), ""));
    }

    private void put(String application, String file, String content) {
        files.publisher()
                .publish(
                        Callers.administrator("ada"),
                        new Coordinate("prod", application, "default", file),
                        Bytes.utf8(content),
                        WriteOptions.because(""));
    }

    private Keyspace countReads() {
        return (Keyspace) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {Keyspace.class}, (proxy, method, arguments) -> {
                    if (method.getName().startsWith("read")) reads.incrementAndGet();
                    return method.invoke(keyspace, arguments);
                });
    }
}
