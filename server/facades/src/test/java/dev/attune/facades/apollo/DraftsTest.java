package dev.attune.facades.apollo;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.attune.access.Principal;
import dev.attune.access.Role;
import dev.attune.config.change.Change;
import dev.attune.config.change.ChangeEdit;
import dev.attune.config.change.ChangeFlow;
import dev.attune.config.change.ChangeState;
import dev.attune.config.settings.EnvironmentSettings;
import dev.attune.facades.RunningFacade;
import dev.attune.http.memory.MemoryBudget;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import dev.attune.model.kv.Operation;
import dev.attune.services.base.audit.Audit;
import dev.attune.services.base.keyspace.Keyspace;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.base.keyspace.StoreKeyspace;
import dev.attune.services.delivery.changes.ChangeService;
import dev.attune.services.delivery.rollouts.GuardCheck;
import dev.attune.services.delivery.rollouts.RolloutParts;
import dev.attune.services.delivery.rollouts.execution.RolloutNode;
import dev.attune.services.files.policies.InstanceReader;
import dev.attune.services.files.policies.PolicyTexts;
import dev.attune.services.files.secrets.SecretKeys;
import dev.attune.services.files.secrets.Secrets;
import dev.attune.services.instances.InstanceDirectory;
import dev.attune.services.write.publish.FileServices;
import dev.attune.services.write.settings.SettingsService;
import dev.attune.store.Command;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs one request in the middle of another, before each of its keyspace calls in turn. */
@Tag("full")
final class DraftsTest {
    private static final Principal AUTHOR = RunningFacade.ADMIN;
    private static final Principal REVIEWER = new Principal("reviewer", Optional.of(Role.ADMIN), "reviewer");

    private final StoreKeyspace store = new StoreKeyspace();
    private final ScheduledExecutorService workers = Executors.newScheduledThreadPool(2);
    private final AtomicInteger callsLeft = new AtomicInteger(-1);
    private volatile Runnable interruption = () -> {};
    private volatile Coordinate file = new Coordinate("prod", "orders", "default", "a.properties");
    private SettingsService settings;
    private ChangeService changes;
    private Drafts drafts;

    @BeforeEach
    void start() {
        Keyspace keyspace = (Keyspace) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {Keyspace.class},
                (proxy, method, arguments) -> switch (method.getName()) {
                    case "read" ->
                        interruptIfDue()
                                .thenCompose(done -> store.read((Operation) arguments[0], (ReadLevel) arguments[1]));
                    case "write" -> interruptIfDue().thenCompose(done -> store.write((Command) arguments[0]));
                    default ->
                        method.isDefault()
                                ? InvocationHandler.invokeDefault(proxy, method, arguments)
                                : method.invoke(store, arguments);
                });
        Clock clock = Clock.systemUTC();
        Audit audit = new Audit(clock);
        FileServices writes = FileServices.create(
                keyspace, clock, new Secrets(SecretKeys.none()), new PolicyTexts(), InstanceReader.NONE);
        var node = new RolloutNode.Dependencies(store, workers, workers, () -> false, clock, MemoryBudget.ofHeap());
        var rollouts = new RolloutParts(
                node,
                writes.pipeline(),
                writes.reader(),
                InstanceDirectory.ofSingleNode(store, clock),
                audit,
                GuardCheck.NONE);
        settings = new SettingsService(new KeyspaceClient(store), audit);
        changes = new ChangeService(new KeyspaceClient(keyspace), writes.pipeline(), rollouts.service(), audit, clock);
        drafts = new Drafts(writes.reader(), writes.publisher(), changes, () -> {});
    }

    @AfterEach
    void stop() {
        store.close();
        workers.shutdownNow();
    }

    private CompletableFuture<?> interruptIfDue() {
        return callsLeft.getAndDecrement() == 0
                ? CompletableFuture.runAsync(interruption, workers)
                : CompletableFuture.completedFuture(null);
    }

    private Change append(String line) {
        return drafts.edit(AUTHOR, file, text -> Bytes.utf8(text.toUtf8() + line));
    }

    private void release(String title) {
        drafts.release(AUTHOR, file, title, false);
    }

    private String readReleased() {
        return drafts.released(AUTHOR, file).text().toUtf8();
    }

    private void interleave(boolean submitted, Runnable outer, Runnable inner) {
        interruption = inner;
        for (int call = 0; ; call++) {
            file = new Coordinate("env" + call, "orders", "default", "a.properties");
            String id = append("a=1\n").id();
            if (submitted) changes.submit(AUTHOR, file.environment(), id);
            callsLeft.set(call);

            outer.run();

            if (callsLeft.getAndSet(-1) >= 0) {
                assertThat(call).isGreaterThan(3);
                return;
            }
            assertThat(readReleased()).as("call %d", call).startsWith("a=1\n");
            release("next");
            assertThat(readReleased()).as("call %d", call).isEqualTo("a=1\nb=2\n");
            assertThat(changes.find(AUTHOR, file.environment(), each -> each.state() != ChangeState.RELEASED))
                    .isEmpty();
        }
    }

    @Test
    void editDuringARelease_isInThatReleaseOrTheNext() {
        interleave(false, () -> release("first"), () -> append("b=2\n"));
    }

    @Test
    void releaseDuringAnEdit_losesNothing() {
        interleave(false, () -> append("b=2\n"), () -> release("first"));
    }

    @Test
    void releaseWhileAnEditReopensTheChange_losesNothing() {
        interleave(true, () -> append("b=2\n"), () -> release(""));
    }

    @Test
    void concurrentReleases_bothSucceed() {
        interleave(false, () -> release("first"), () -> {
            release("second");
            append("b=2\n");
        });
    }

    private void approve(String id) {
        assertThatThrownBy(() -> release("first")).hasMessageContaining("has to approve change " + id);
        changes.texts(REVIEWER, "prod", id);
        changes.approve(REVIEWER, "prod", id, "");
    }

    @Test
    void editOfAnApprovedChange_needsANewReview_unlessItHasNoEffect() {
        settings.updateEnvironment(AUTHOR, "prod", old -> new EnvironmentSettings(1, List.of(), 0, 0));
        String id = append("a=1\n").id();
        approve(id);

        append("b=2\n");

        assertThatThrownBy(() -> release("first")).hasMessageContaining("has to approve");
        assertThatThrownBy(() -> changes.approve(REVIEWER, "prod", id, "")).isInstanceOf(AttuneException.class);
        approve(id);
        append("");
        assertThatThrownBy(() -> append("c=\\uZZ\n")).isInstanceOf(AttuneException.class);
        release("first");
        assertThat(readReleased()).isEqualTo("a=1\nb=2\n");
    }

    @Test
    void editThatWasRolledBack_isNotPartOfTheNextRelease() {
        String id = append("a=bad\n").id();
        Change approved = changes.submit(AUTHOR, "prod", id);
        Change returned = ChangeFlow.returnedByRollout(
                new ChangeFlow(EnvironmentSettings.NONE).releasing(approved, 1, 0), 1, "rolled back");
        store.write(new Command.Mutate(null, Operation.Put.of(Change.key("prod", id), returned.encode())))
                .join();

        release("");
        assertThat(readReleased()).isEmpty();
        append("b=1\n");
        release("next");

        assertThat(readReleased()).isEqualTo("b=1\n");
    }

    @Test
    void editOfAScheduledChange_isRefused() {
        String id = append("a=1\n").id();
        changes.submit(AUTHOR, "prod", id);
        changes.schedule(AUTHOR, "prod", id, 1, null);

        assertThatThrownBy(() -> append("b=2\n")).hasMessageContaining("is scheduled");
    }

    @Test
    void draftOfAnEarlierVersion_isContinued() {
        var text = new ChangeService.Text(
                new ChangeEdit("orders", "default", "a.properties", false, 0), Bytes.utf8("a=1\n"));
        changes.create(AUTHOR, "prod", "Edited by Apollo's API: " + file, List.of(text));

        append("b=2\n");
        release("first");

        assertThat(readReleased()).isEqualTo("a=1\nb=2\n");
    }
}
