package dev.attune.e2e.domain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import dev.attune.access.Principal;
import dev.attune.access.Role;
import dev.attune.client.AttuneClient;
import dev.attune.e2e.cluster.InProcessCli;
import dev.attune.model.Bytes;
import dev.attune.model.config.InstanceSpec;
import dev.attune.model.kv.Operation;
import dev.attune.model.kv.SystemKeys;
import dev.attune.services.base.audit.Audit;
import dev.attune.services.base.keyspace.Keyspace;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.workflows.catalog.ErasureService;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Erases names that have used the features of Attune, and then searches the whole store for them. */
final class ErasureTest extends SharedNodeFixture {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    @Test
    void erasedNames_leaveNothingAndSpareTheirNeighbors() throws Exception {
        HttpServer receiver = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        receiver.createContext("/", exchange -> {
            exchange.sendResponseHeaders(204, -1);
            exchange.close();
        });
        receiver.start();
        try {
            String url = "http://127.0.0.1:" + receiver.getAddress().getPort();
            write("hook.txt", url);
            ok("notify allow " + url);
            useFeatures("zoo", "okapi", "gone-value");
            useFeatures("zoo", "okapi2", "later-value");
            useFeatures("zoo2", "tapir", "kept-value");
            checkApplication();
            checkEnvironment();
        } finally {
            receiver.stop(0);
        }
    }

    private void checkApplication() {
        ok("notify set zoo/both --type webhook --url-file hook.txt --events problem --apps okapi,okapi2");
        ok("change create zoo --set okapi/a.yaml:both=gone-value --set okapi2/a.yaml:both=shared-value --submit");
        String shared = changes("zoo", "APPROVED").get(0);
        ok("change release zoo " + shared);
        ok("application delete zoo/okapi --with-files --force");
        Map<String, String> before = awaitQuiet("zoo/okapi/");
        assertThat(find(before, "gone-value")).isNotEmpty();
        assertThat(ok("application erase zoo/okapi --dry-run")).contains("channel okapi", "approvals");
        assertThat(node.dump()).containsKey("catalog/app/zoo/okapi");

        ok("application erase zoo/okapi --yes");

        Map<String, String> after = node.dump();
        assertThat(find(after, "gone-value")).isEmpty();
        assertThat(find(after, "okapi(?!2)"))
                .filteredOn(key -> !key.startsWith("audit/"))
                .filteredOn(key -> !(key.startsWith("notify/log/")
                        && String.valueOf(after.get(key)).contains("okapi2")))
                .containsExactlyInAnyOrder("erased/origin/okapi", "erased/zoo/okapi", "change/zoo/" + shared);
        assertSpared(before, after, "okapi2|later-value|zoo2", "settings/env/zoo", "notify/channel/zoo/both");
        assertThat(ok("change show zoo " + shared)).contains("shared-value");
        assertThat(ok("history zoo")).contains("shared-value").doesNotContain("gone-value");
        assertThat(ok("application rules zoo/okapi2")).contains("channel both", "approvals", "emergency-policy");
        ok("audit verify");
        ok("application erase zoo/okapi --yes");
    }

    private void checkEnvironment() {
        ok("environment delete zoo --with-files --force");
        Map<String, String> before = awaitQuiet("zoo/");

        ok("environment erase zoo --yes");

        Map<String, String> after = node.dump();
        assertThat(find(after, "later-value|shared-value")).isEmpty();
        assertThat(find(after, "zoo(?!2)|okapi"))
                .filteredOn(key -> !key.startsWith("audit/"))
                .containsExactlyInAnyOrder(
                        "erased/origin/okapi", "erased/origin/okapi2", "erased/zoo", "rollout/zoo/count");
        assertThat(find(before, "audit/request/zoo/")).isNotEmpty();
        assertThat(find(after, "audit/request/zoo/")).isEmpty();
        assertSpared(before, after, "zoo2");
        ok("audit verify");
    }

    private void useFeatures(String environment, String application, String value) throws Exception {
        String name = environment + "/" + application;
        Consumer<String> run = line -> ok(line.replace("NAME", name)
                .replace("ENV", environment)
                .replace("APP", application)
                .replace("VALUE", value));
        write(name + "/a.yaml", "workers: 5\npassword: '{secret}x'\nv: " + value + "\n");
        write("canary.yaml", "v: " + value + "\n");
        put("origin/" + application + "/b.yaml", "v: 1\n");
        """
apply NAME NAME
notify set ENV/APP --type webhook --url-file hook.txt --apps APP
application describe NAME --owner VALUE
promote origin/APP ENV
application delete origin/APP --with-files
application erase origin/APP --yes
put NAME/east/c.txt --text VALUE
file settings NAME/a.yaml --public true
canary set NAME/b.yaml trial --percent 10 -f canary.yaml
canary release NAME/b.yaml trial
release ENV --set APP/a.yaml:v=VALUE2 --strategy atomic --wait
set NAME/a.yaml v VALUE3
rollback NAME/a.yaml
set NAME/b.yaml urgent VALUE --emergency -m outage
change create ENV --set APP/a.yaml:v=VALUE4 --submit --at 2100-01-01
metrics settings NAME --keep lag
metrics deployed NAME 1.0
""".lines().forEach(run);
        run.accept("change close ENV " + changes(environment, "APPROVED").get(0));
        put(
                name + "/t.policy",
                "kind: TuningPolicy\nmetadata: {name: backlog, app: " + application + "}\n"
                        + "spec: {mode: recommend, file: a.yaml, key: workers, envelope: [3, 40], goal: {metric: 'max(lag, 20s)', below: 500, helps: higher}}");
        run.accept("tune pin NAME workers=6 --file a.yaml");
        run.accept("tune pause NAME/backlog");
        run.accept("tune kill-switch set NAME");
        run.accept("environment settings ENV --app-approvals APP=0 --emergency-policy APP/backlog");
        try (AttuneClient client = AttuneClient.builder()
                .endpoints(node.cli().endpoints())
                .token(node.cli().token())
                .snapshotDirectory(directory.resolve("cache"))
                .build()) {
            client.config(InstanceSpec.of("i1", environment, application));
            run.accept("release ENV --set APP/a.yaml:w=VALUE5 --strategy atomic --wait");
        }
    }

    /** Waits until the deletion has been announced, and the instances have left. */
    private Map<String, String> awaitQuiet(String prefix) {
        String marker = "marker-" + prefix.length() + ".txt";
        put("zoo2/tapir/" + marker, "a");
        return await().atMost(TIMEOUT)
                .until(
                        node::dump,
                        all -> find(all, "^notify/queue/|^instance[a-z-]*/" + prefix)
                                        .isEmpty()
                                && !find(all, "^notify/log/.*" + marker).isEmpty());
    }

    private static List<String> find(Map<String, String> store, String regex) {
        Pattern pattern = Pattern.compile(regex);
        return store.keySet().stream()
                .filter(key -> pattern.matcher(key + " " + store.get(key)).find())
                .toList();
    }

    private static void assertSpared(
            Map<String, String> before, Map<String, String> after, String regex, String... edited) {
        // Background tasks write the excluded keys.
        assertThat(find(before, regex))
                .filteredOn(key -> !key.matches("(audit/|instance|problem/|tune/state/).*"))
                .isNotEmpty()
                .filteredOn(key -> !Objects.equals(before.get(key), after.get(key)))
                .containsExactlyInAnyOrder(edited);
    }

    @Test
    void erasure_needsTheRoleAndANameThatHasEnded() throws Exception {
        put("ends/a/a.yaml", "a: 1\n");
        ok("change create ends --set a/a.yaml:a=2");
        assertThat(exits(1, "application erase ends/a --yes")).contains("application delete ends/a");
        exits(3, "application erase ends/b --yes");
        ok("application delete ends/a --with-files");
        String draft = changes("ends", "DRAFT").get(0);
        assertThat(exits(1, "application erase ends/a --yes")).contains("change close ends " + draft);
        ok("change close ends " + draft);
        assertThat(exits(2, "application erase ends/a")).contains("--yes");
        assertThat(createToken("lead", "ends/*/*:admin,read").refused("", "application", "erase", "ends/a", "--yes"))
                .contains("admin");
        ok("application erase ends/a --yes");
        ok("environment describe ends");
    }

    private InProcessCli createToken(String name, String grant) throws IOException {
        ok("token create " + name + " --grant " + grant + " --to " + name);
        return new InProcessCli(
                directory,
                node.cli().endpoints(),
                Files.readString(directory.resolve(name)).strip());
    }

    @Test
    void reusedName_warnsAndContinuesItsReleaseNumbers() throws Exception {
        assertThat(ok("put again/a/a.properties --text v=old")).doesNotContain("warning");
        ok("file settings again/a/a.properties --public true");
        put("again/b/b.properties", "w=${a/a.properties#v}");
        createToken("direct", "again/a/*:read");
        ok("token create everywhere --grant */a/*:read");
        createToken("wide", "again/*/*:read");
        ok("group put crew --grant again/a/*:read");
        ok("token create member --group crew");
        ok("group put team --grant again/a*/*:read");
        ok("token create colleague --group team");
        ok("application delete again/a --with-files");
        exits(1, "application create again/a");
        ok("application create again/a --accept-warning name-reused");
        ok("application delete again/a");
        ok("put again/a/a.properties --text v=older --accept-warning name-reused");
        assertThat(ok("put again/a/b.txt --text b")).doesNotContain("warning");
        ok("application delete again/a --with-files");

        assertThat(ok("application erase again/a --yes"))
                .contains("direct: again/a/*", "group crew: again/a/*", "again/b/default/b.properties")
                .contains("group team (pattern again/a*/*)", "token everywhere (pattern */a/*)")
                .doesNotContain("wide", "colleague");

        createToken("successor", "again/a/*:read");
        String beforeReuse = Instant.now().toString();
        assertThat(ok("put again/a/a.properties --text v=new")).contains("release 3", "cover it: 1");
        ok("release again --set a/a.properties:v=newer --put a/c.txt=direct --strategy atomic --wait");
        assertThat(ok("history again/a")).contains("newer").doesNotContain("older");
        assertThat(ok("history again/a/a.properties")).doesNotContain("older");
        exits(3, "rollback again/a/a.properties 1");
        assertThat(ok("application effective again/b")).contains("old");
        assertThat(ok("rollback again/a --dry-run --to " + beforeReuse)).contains("c.txt: created since");
    }

    @Test
    void undoOfAWriteOfTwoApplications_skipsTheErasedOne() {
        for (String application : List.of("pay", "payments")) put("both/" + application + "/m.properties", "x=1\n");
        ok("release both --set pay/m.properties:x=2 --set payments/m.properties:x=2 --strategy atomic --wait");
        String first = ok("history both").replaceFirst("(?s).*?  write (\\d+)  .*", "$1");
        ok("release both --set pay/m.properties:x=3 --set payments/m.properties:x=3 --strategy atomic --wait");
        ok("application delete both/pay --with-files");
        ok("application erase both/pay --yes");
        put("both/pay/m.properties", "x=successor\n");

        ok("rollback both/payments/m.properties");
        assertThat(ok("get both/payments/m.properties")).contains("x=2");
        ok("rollback both --write " + first);

        assertThat(ok("get both/payments/m.properties")).contains("x=1");
        assertThat(ok("get both/pay/m.properties")).contains("x=successor");
    }

    @Test
    void interruptedErasure_canBeRepeated() {
        createLargeAndDelete("broken");
        assertThatThrownBy(() -> eraseWith("broken", () -> {
                    throw new IllegalStateException("interrupted");
                }))
                .hasMessage("interrupted");

        ok("application erase broken/large --yes");

        assertThat(find(node.dump(), "^(file|change[a-z-]*|catalog/app)/broken/"))
                .isEmpty();
    }

    @Test
    void nameThatReturnsDuringItsErasure_losesNothing() {
        createLargeAndDelete("raced");

        assertThatThrownBy(() -> eraseWith(
                        "raced",
                        () -> node.ok("a: returned\n", "put", "raced/large/a.yaml", "--accept-warning", "name-reused")))
                .hasMessageContaining("is not deleted");

        assertThat(ok("get raced/large/a.yaml")).contains("returned");
    }

    private void createLargeAndDelete(String environment) {
        put(environment + "/large/a.yaml", "a: 1\n");
        ok("application delete " + environment + "/large --with-files");
        List<Operation> decisions = IntStream.range(0, 2_500)
                .<Operation>mapToObj(i ->
                        Operation.Put.of(SystemKeys.of("tuned/decision/" + environment + "/large/p/" + i), Bytes.EMPTY))
                .toList();
        new KeyspaceClient(node.keyspace()).run(new Operation.Txn(List.of(), decisions, List.of()));
    }

    private void eraseWith(String environment, Runnable beforeSecondWrite) {
        AtomicInteger writes = new AtomicInteger();
        Keyspace disturbed = (Keyspace) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {Keyspace.class}, (proxy, method, arguments) -> {
                    if (method.getName().equals("write") && writes.incrementAndGet() == 2) beforeSecondWrite.run();
                    return method.invoke(node.keyspace(), arguments);
                });
        new ErasureService(new KeyspaceClient(disturbed), new Audit(Clock.systemUTC()))
                .erase(new Principal("root", Optional.of(Role.ADMIN), ""), environment, "large");
    }
}
