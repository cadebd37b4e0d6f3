package dev.attune.e2e.domain;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.attune.api.flags.FlagUsageResponse;
import dev.attune.cli.output.CliJson;
import dev.attune.client.AttuneClient;
import dev.attune.client.config.Config;
import dev.attune.client.signal.FlagCounter;
import dev.attune.harness.rest.RestClient;
import dev.attune.model.config.InstanceSpec;
import dev.attune.model.flags.FlagOrigin;
import dev.attune.model.flags.FlagVersion;
import dev.attune.signals.series.Steps;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** From an instance's counts to the file: which variants are taken back, to what, and which flags count as used. */
final class FlagGuardTest extends SharedNodeFixture {
    private final AtomicInteger environments = new AtomicInteger();
    private final List<AttuneClient> clients = new ArrayList<>();
    private String environment = "";
    private String file = "";

    @Override
    Steps steps() {
        return new Steps(500);
    }

    @BeforeEach
    void createEnvironment() {
        environment = "e" + environments.incrementAndGet();
        file = environment + "/shop/flags.json";
    }

    @AfterEach
    void disconnect() {
        clients.forEach(AttuneClient::close);
        clients.clear();
    }

    private static String toFile(int percent, int otherPercent) {
        return "{\"flags\": {\n  \"new-ui\": " + toFlag(percent) + ",\n  \"new-ui.v2\": " + toFlag(otherPercent)
                + "\n}}\n";
    }

    private static String toFlag(int percent) {
        return """
                {"state": "ENABLED", "variants": {"on": true, "off": false}, "defaultVariant": "off", \
                "targeting": {"fractional": [["on", %s], ["off", %s]]}}""".formatted(percent, 100 - percent);
    }

    private FlagCounter connect(String application) {
        return connect(application, node.cli().token());
    }

    private FlagCounter connect(String application, String token) {
        AttuneClient client = AttuneClient.builder()
                .endpoints(node.cli().endpoints())
                .token(token)
                .snapshotDirectory(null)
                .signalInterval(Duration.ofMillis(500))
                .build();
        clients.add(client);
        Config config =
                client.config(InstanceSpec.of("i1", environment, application).readingFlags());
        FlagCounter counter = new FlagCounter();
        config.signals().source(counter);
        return counter;
    }

    /** Serves 400 users, of whom those with one variant fail. */
    private static void serve(FlagCounter counter, FlagOrigin origin, long release, String failing) {
        FlagVersion version = new FlagVersion("new-ui", origin, "default", release, (int) release);
        counter.countEvaluation("new-ui", origin);
        for (int user = 0; user < 400; user++) {
            String variant = user % 4 == 0 ? "on" : "off";
            counter.countWork(version, variant, user, variant.equals(failing), 5_000_000);
        }
    }

    private FlagUsageResponse awaitUsage(String owner, Predicate<FlagUsageResponse> condition) {
        RestClient rest =
                RestClient.of(node.cli().endpoints()).withToken(node.cli().token());
        String path = "/api/v1/envs/" + environment + "/apps/" + owner + "/flags/usage";
        return await().atMost(Duration.ofMinutes(1))
                .until(
                        () -> CliJson.read(
                                CliJson.parse(rest.send("GET", path, "").body().getBytes(UTF_8)),
                                FlagUsageResponse.class),
                        condition);
    }

    private FlagUsageResponse.Finding awaitFinding(String owner) {
        return awaitUsage(owner, each -> !each.findings().isEmpty()).findings().getFirst();
    }

    @Test
    void harmfulVariant_goesBackToItsFormerShare_despiteApprovals_andLaterWritesStay() {
        put(file, toFile(1, 5));
        put(file, toFile(25, 5));
        put(file, toFile(25, 50));
        ok("environment protect " + environment);
        ok("environment settings " + environment + " --approvals 1");

        serve(connect("shop"), FlagOrigin.OWN, 2, "on");

        FlagUsageResponse.Finding finding = awaitFinding("shop");
        assertThat(finding.takenBack()).as(finding.message()).isTrue();
        assertThat(finding.message()).contains("users had failures", "back to 1% of the users");
        assertThat(ok("get " + file)).isEqualTo(toFile(1, 50));
        assertThat(ok("history " + environment + "/shop")).contains("attune:bake-time", "undone");
    }

    @Test
    void sharedFlag_thatWasLoweredByHand_goesBelowItsPresentShare() {
        file = environment + "/flags/flags.json";
        put(environment + "/shop/app.properties", "a=1\n");
        for (int percent : new int[] {2, 50, 25}) put(file, toFile(percent, 5));
        ok("environment protect " + environment);

        FlagCounter counter = connect("shop");
        await().atMost(Duration.ofMinutes(1))
                .until(() -> node.dump().containsKey("file-use/" + environment + "/shop/flags/"));
        serve(counter, FlagOrigin.SHARED, 3, "on");

        assertThat(awaitFinding("flags").message()).contains(environment + "/shop", "back to 2%");
        assertThat(ok("get " + file)).isEqualTo(toFile(2, 5));
    }

    @Test
    void applicationThatMayNotReadTheSharedFlags_cannotTakeOneBack() throws Exception {
        file = environment + "/flags/flags.json";
        put(file, toFile(25, 5));
        put(environment + "/shop/flags.json", toFile(25, 5));
        ok("environment protect " + environment);
        ok("token create shop --grant " + environment + "/shop/*:read,report --to shop.token");
        FlagCounter counter = connect(
                "shop", Files.readString(directory.resolve("shop.token")).strip());

        serve(counter, FlagOrigin.SHARED, 1, "on");
        serve(counter, FlagOrigin.OWN, 1, "on");

        assertThat(awaitFinding("shop").takenBack()).isTrue();
        assertThat(awaitUsage("flags", any -> true).comparisons()).isEmpty();
        assertThat(ok("get " + file)).isEqualTo(toFile(25, 5));
    }

    @Test
    void flagThatBeganAtAPercentage_goesToNobody() {
        put(file, toFile(25, 5));
        ok("environment protect " + environment);

        serve(connect("shop"), FlagOrigin.OWN, 1, "on");

        assertThat(awaitFinding("shop").message()).contains("back to 0%");
        assertThat(ok("get " + file)).isEqualTo(toFile(0, 5));
    }

    @Test
    void withoutProtection_theVariantIsReported() {
        put(file, toFile(25, 5));

        serve(connect("shop"), FlagOrigin.OWN, 1, "on");

        FlagUsageResponse.Finding finding = awaitFinding("shop");
        assertThat(finding.takenBack()).isFalse();
        assertThat(ok("get " + file)).isEqualTo(toFile(25, 5));
        await().atMost(Duration.ofMinutes(1))
                .until(() ->
                        node.cli().run("", "cluster", "doctor").text().contains("the variant on of the flag new-ui"));

        ok(finding.message().substring(finding.message().indexOf("run: attune ") + "run: attune ".length()));
        awaitUsage("shop", each -> each.findings().isEmpty());
    }

    @Test
    void offVariantThatDoesWorse_andADefinitionThatWasReplaced_changeNothing() {
        put(file, toFile(50, 5));
        put(file, toFile(25, 5));
        ok("environment protect " + environment);
        FlagCounter counter = connect("shop");

        serve(counter, FlagOrigin.OWN, 1, "on");
        serve(counter, FlagOrigin.OWN, 2, "off");

        List<FlagUsageResponse.Variant> variants = awaitUsage(
                        "shop",
                        usage -> usage.comparisons().stream()
                                        .flatMap(each -> each.variants().stream())
                                        .mapToLong(FlagUsageResponse.Variant::work)
                                        .sum()
                                == 400)
                .comparisons()
                .getFirst()
                .variants();
        assertThat(variants)
                .containsExactly(
                        new FlagUsageResponse.Variant("off", 300, 300, null, 300, 300, "worse"),
                        new FlagUsageResponse.Variant("on", 100, 0, 5.0, 100, 0, "no-harm-seen"));
        assertThat(ok("flag show " + environment + "/shop new-ui"))
                .containsPattern("off +300 +300 +300 +300 \\(100.0%\\) +- +worse")
                .containsPattern("on +100 +0 +100 +0 \\(0.0%\\) +5.0 ms +no harm seen");
        // A finding elsewhere shows that the guard has had a round.
        put(environment + "/till/flags.json", toFile(25, 5));
        serve(connect("till"), FlagOrigin.OWN, 1, "on");
        awaitFinding("till");
        assertThat(awaitUsage("shop", any -> true).findings()).isEmpty();
        assertThat(ok("get " + file)).isEqualTo(toFile(25, 5));
    }

    @Test
    void variantThatOnlyARolloutServes_isShown_andItsHarmStopsThatRollout() throws Exception {
        put(file, toFile(1, 5));
        ok("environment protect " + environment);
        FlagCounter counter = connect("shop");
        write("raised.json", toFile(25, 5));
        ok("release " + environment + " --put shop/flags.json=raised.json --strategy staged --stage 1:600");
        awaitUsage("shop", each -> !each.pending().isEmpty());
        assertThat(ok("flag show " + environment + "/shop new-ui"))
                .contains("releasing:  on 25% · off 75%, in rollout 1");

        serve(counter, FlagOrigin.OWN, 2, "on");

        assertThat(awaitFinding("shop").message()).contains("Attune stopped the write");
        awaitUsage("shop", each -> each.pending().isEmpty());
        assertThat(ok("get " + file)).isEqualTo(toFile(1, 5));
    }

    @Test
    void flagInUse_isRemovedOnlyIfThatIsDeclared() throws Exception {
        put(file, toFile(25, 5));
        FlagCounter counter = connect("shop");
        counter.countEvaluation("new-ui", FlagOrigin.OWN);
        counter.countEvaluation("new-uj", FlagOrigin.MISSING);

        FlagUsageResponse usage =
                awaitUsage("shop", each -> each.uses().size() + each.missing().size() == 2);
        assertThat(usage.uses()).extracting("flag").containsExactly("new-ui");
        assertThat(usage.missing()).extracting("flag").containsExactly("new-uj");
        assertThat(ok("flag list " + environment + "/shop"))
                .containsPattern("new-ui +on 25% · off 75% +shop ")
                .containsPattern("new-ui.v2 .* no use reported")
                .containsPattern("new-uj +shop ");
        await().atMost(Duration.ofMinutes(1))
                .until(() -> node.dump()
                        .getOrDefault("flag-evaluated/" + environment + "/shop/", "")
                        .contains("new-ui"));

        write("none.json", "{\"flags\": {}}");
        write("git/shop/default/flags.json", "{\"flags\": {}}");
        for (String door : List.of(
                "flag remove " + environment + "/shop new-ui",
                "unset " + file + " flags.new-ui",
                "put " + file + " -f none.json",
                "file delete " + file,
                "change create " + environment + " --put shop/flags.json=none.json",
                "apply " + environment + " git"))
            assertThat(node.cli().run("", door.split(" ", -1)).text())
                    .as(door)
                    .contains("shop evaluated new-ui.", "--accept-warning flag-in-use");
        assertThat(ok("get " + file)).isEqualTo(toFile(25, 5));

        ok("unset " + file + " flags.new-ui.v2");
        ok("put " + file + " -f none.json --accept-warning flag-in-use");
    }
}
