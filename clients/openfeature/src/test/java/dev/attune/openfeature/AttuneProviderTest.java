package dev.attune.openfeature;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.attune.client.config.InMemoryConfig;
import dev.attune.client.config.RejectedUpdate;
import dev.attune.client.signal.FlagWork;
import dev.attune.client.signal.Signals;
import dev.attune.model.Bytes;
import dev.attune.model.config.ConfigUpdate;
import dev.attune.model.config.Digests;
import dev.attune.model.config.FileContent;
import dev.attune.model.config.FlagSources;
import dev.attune.model.config.InstanceSpec;
import dev.attune.model.config.MaskedSecrets;
import dev.attune.model.flags.FlagOrigin;
import dev.attune.model.flags.FlagReport;
import dev.attune.model.flags.UserSample.Tally;
import dev.attune.model.signal.Measurement;
import dev.openfeature.sdk.Client;
import dev.openfeature.sdk.ErrorCode;
import dev.openfeature.sdk.ImmutableContext;
import dev.openfeature.sdk.MutableContext;
import dev.openfeature.sdk.MutableStructure;
import dev.openfeature.sdk.OpenFeatureAPI;
import dev.openfeature.sdk.Value;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class AttuneProviderTest {
    private static final String SPLIT = "{'fractional': [['on', 50], ['off', 50]]}";

    private final InMemoryConfig memory =
            new InMemoryConfig(InstanceSpec.of("a", "prod", "shop"), new ConfigUpdate(1, true, List.of(), List.of()));
    private final List<Measurement> sent = new ArrayList<>();
    private final Signals signals =
            new Signals((measurements, _) -> sent.addAll(measurements), Runnable::run, Duration.ofSeconds(10));
    private final OpenFeatureAPI api = OpenFeatureAPI.createIsolated();
    private final AttuneProvider provider = new AttuneProvider(memory.config(), signals, FlagWork::current);
    private final Client client = api.getClient();
    private long revision = 1;

    @BeforeEach
    void start() {
        api.setProviderAndWait(provider);
    }

    @AfterEach
    void stop() {
        api.shutdown();
        memory.close();
    }

    private static String constant(String name, String value) {
        return "'" + name + "': {'variants': {'v': " + value + "}, 'defaultVariant': 'v'}";
    }

    private static String targeted(String name, String rule) {
        return "'" + name + "': {'variants': {'on': true, 'off': false}, 'defaultVariant': 'off', 'targeting': " + rule
                + "}";
    }

    /** Returns why the provider has rejected the flags; empty if it has not. */
    private String release(String... flags) {
        return releaseFile(FlagSources.FILE, "{'flags': {" + String.join(",", flags) + "}}");
    }

    private String releaseFile(String name, String json) {
        Bytes text = Bytes.utf8(json.replace('\'', '"'));
        revision++;
        FileContent file = new FileContent(name, "default", revision, revision, Digests.sha256(text), text, null);
        memory.offer(new ConfigUpdate(revision, false, List.of(file), List.of()));
        return memory.config().rejectedUpdate().map(RejectedUpdate::reason).orElse("");
    }

    private <T> List<T> report(Class<T> type) {
        sent.clear();
        signals.tick(TimeUnit.MINUTES.toNanos(++revision));
        return sent.stream()
                .flatMap(each -> FlagReport.read(each).stream())
                .filter(type::isInstance)
                .map(type::cast)
                .toList();
    }

    private boolean evaluate(String flag, String user) {
        return client.getBooleanValue(flag, false, new MutableContext(user).add("group", "staff"));
    }

    @Test
    void everyType_isServed_andAnotherTypeIsAnError() {
        release(
                constant("b", "true"),
                constant("s", "'x'"),
                constant("n", "7"),
                constant("d", "0.5"),
                constant("l", "9007199254740993"),
                constant("o", "{'a': [1]}"));

        assertThat(client.getBooleanValue("b", false)).isTrue();
        assertThat(client.getStringValue("s", "")).isEqualTo("x");
        assertThat(client.getIntegerValue("n", 0)).isEqualTo(7);
        assertThat(client.getDoubleValue("n", 0.0)).isEqualTo(7.0);
        assertThat(client.getLongValue("l", 0L)).isEqualTo(9_007_199_254_740_993L);
        assertThat(client.getObjectValue("o", new Value())
                        .asStructure()
                        .getValue("a")
                        .asList())
                .containsExactly(new Value(1));
        for (String flag : List.of("b", "s", "d", "l"))
            assertThat(client.getIntegerDetails(flag, 0).getErrorCode()).isEqualTo(ErrorCode.TYPE_MISMATCH);
    }

    @Test
    void rules_readNestedAttributesAndTheGlobalContext() {
        release(
                targeted(
                        "f",
                        "{'if': [{'and': [{'in': ['beta', {'var': 'user.tags'}]}, {'==': [{'var': 'region'}, 'eu']},"
                                + " {'starts_with': [{'var': 'since'}, '1970']}, {'>': [{'var': '$flagd.timestamp'}, 1e9]}]}, 'on']}"));
        MutableContext user = new MutableContext()
                .add("user", new MutableStructure().add("tags", List.of(new Value("beta"))))
                .add("since", Instant.EPOCH);

        assertThat(client.getBooleanValue("f", true, user)).isFalse();
        api.setEvaluationContext(new MutableContext().add("region", "eu"));
        assertThat(client.getBooleanValue("f", false, user)).isTrue();
    }

    @Test
    void ownFlag_hidesTheSharedOne_andAMissingOneNamesTheGrant() {
        release(constant("both", "'own'"));
        assertThat(client.getStringDetails("other", "").getErrorMessage()).contains("prod/flags/flags.json:read");

        releaseFile(
                FlagSources.SHARED_FILE,
                "{'flags': {" + constant("both", "'shared'") + "," + constant("other", "'shared'") + "}}");

        assertThat(client.getStringValue("both", "")).isEqualTo("own");
        assertThat(client.getStringValue("other", "")).isEqualTo("shared");
        assertThat(client.getStringDetails("typo", "").getErrorMessage()).isEqualTo("There is no flag typo.");
        assertThat(report(FlagReport.Use.class))
                .contains(
                        new FlagReport.Use("both", FlagOrigin.OWN),
                        new FlagReport.Use("other", FlagOrigin.SHARED),
                        new FlagReport.Use("typo", FlagOrigin.MISSING));
    }

    @Test
    void unusableFlags_areRejected_andTheLastOnesStay() {
        release(constant("f", "true"), constant("unused", "true"));
        assertThat(evaluate("f", "ada")).isTrue();

        assertThat(releaseFile(FlagSources.FILE, "{'flags': "))
                .contains("prod/shop/flags.json: invalid JSON in line 1");
        assertThat(release(targeted("f", "{'$ref': 'gone'}"))).contains("has no rule");
        assertThat(release(constant("f", "'yes'"))).contains("not a boolean");
        assertThat(release(constant("f", "'" + MaskedSecrets.MASK + "'"))).contains("read-secret");
        assertThat(evaluate("f", "ada")).isTrue();

        assertThat(release(constant("f", "false"), constant("unused", "'" + MaskedSecrets.MASK + "'")))
                .isEmpty();
        assertThat(evaluate("f", "ada")).isFalse();
        assertThat(client.getStringValue("unused", "fallback")).isEqualTo("fallback");
    }

    @Test
    void flagThatWasBrokenBefore_blocksNoOtherChange() {
        api.shutdown();
        String broken = targeted("broken", "{'$ref': 'gone'}");
        assertThat(release(broken))
                .as("a provider that is shut down does not vote")
                .isEmpty();
        api.setProviderAndWait(new AttuneProvider(memory.config()));

        assertThat(release(broken, constant("f", "true"))).isEmpty();
        assertThat(evaluate("f", "ada")).isTrue();
    }

    @Test
    void change_isAnEventThatNamesItsFlags() throws InterruptedException {
        BlockingQueue<List<String>> events = new LinkedBlockingQueue<>();
        client.onProviderConfigurationChanged(event -> events.add(event.getFlagsChanged()));
        release(constant("a", "1"), constant("b", "1"));
        assertThat(events.poll(1, TimeUnit.MINUTES)).containsExactly("a", "b");

        release(constant("a", "1"), constant("b", "2"));

        assertThat(events.poll(1, TimeUnit.MINUTES)).containsExactly("b");
    }

    @Test
    void work_countsOnceForItsVariant() {
        release(targeted("f", SPLIT));
        int on = 0;
        for (int user = 0; user < 100; user++)
            try (FlagWork work = FlagWork.begin()) {
                evaluate("f", "user-" + user);
                if (evaluate("f", "user-" + user)) on++;
                else work.succeed();
            }
        evaluate("f", "outside any work");

        assertThat(report(FlagReport.Work.class))
                .extracting(
                        FlagReport.Work::variant,
                        each -> each.users().size(),
                        each -> sum(each).work(),
                        each -> sum(each).failures())
                .containsExactlyInAnyOrder(
                        tuple("on", on, (double) on, (double) on), tuple("off", 100 - on, 100.0 - on, 0.0));
    }

    private static Tally sum(FlagReport.Work work) {
        return work.users().values().stream().reduce(Tally.NONE, Tally::plus);
    }

    @Test
    void workForSeveralUsers_countsForNone_unlessEachIsMarked() {
        release(targeted("f", SPLIT));
        try (FlagWork batch = FlagWork.begin()) {
            for (String user : List.of("ada", "bob", "ada")) evaluate("f", user);
            try (FlagWork _ = FlagWork.begin()) {
                evaluate("f", "eve");
            }
            assertThat(FlagWork.current()).isSameAs(batch);
            assertThat(FlagWork.begin()).as("left open").isSameAs(FlagWork.current());
        }

        assertThat(FlagWork.current()).isNull();
        assertThat(report(FlagReport.Work.class))
                .extracting(each -> sum(each).work())
                .containsExactly(1.0);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "SPLIT | true",
                "{'if': [STAFF, SPLIT, 'off']} | true",
                "{'if': [{'!': STAFF}, 'on', SPLIT]} | true",
                "{'if': [STAFF, SPLIT, SPLIT]} | true",
                "{'fractional': [{'var': 'targetingKey'}, ['on', 1], ['off', 9]]} | true",
                "{'if': [STAFF, 'on', SPLIT]} | false",
                "{'if': [STAFF, SPLIT, {'fractional': [['on', 1], ['off', 99]]}]} | false",
                "{'if': [{'or': [{'fractional': [[true, 1], [false, 1]]}, STAFF]}, 'on', 'off']} | false",
                "{'fractional': [['on', {'if': [STAFF, 50, 1]}], ['off', 50]]} | false",
                "{'fractional': [['on', 100], ['off', 0]]} | false"
            })
    void onlyUsersWithTheSameChances_areCompared(String rule, boolean isCounted) {
        release(targeted("f", rule.replace("SPLIT", SPLIT).replace("STAFF", "{'==': [{'var': 'group'}, 'staff']}")));

        try (FlagWork work = FlagWork.begin()) {
            client.getBooleanValue(
                    "f", false, new ImmutableContext("ada").merge(new MutableContext().add("group", "staff")));
            assertThat(work.hasVariants()).isEqualTo(isCounted);
        }
    }

    @Test
    void digest_changesWithTheFlagAndItsSharedRule_only() {
        List<Integer> digests = new ArrayList<>();
        for (String[] each : new String[][] {{SPLIT, "1"}, {SPLIT, "2"}, {SPLIT.replace("'on', 50", "'on', 5"), "2"}}) {
            releaseFile(
                    FlagSources.FILE,
                    "{'$evaluators': {'r': " + each[0] + "}, 'flags': {" + targeted("f", "{'$ref': 'r'}") + ","
                            + constant("other", each[1]) + "}}");
            try (FlagWork _ = FlagWork.begin()) {
                evaluate("f", "ada");
            }
            digests.add(report(FlagReport.Work.class).getFirst().version().digest());
        }

        assertThat(digests.get(0)).isEqualTo(digests.get(1)).isNotEqualTo(digests.get(2));
    }
}
