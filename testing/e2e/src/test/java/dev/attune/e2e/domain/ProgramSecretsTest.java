package dev.attune.e2e.domain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.client.AttuneClient;
import dev.attune.client.config.Config;
import dev.attune.client.config.ConfigClient;
import dev.attune.client.config.FlagReader;
import dev.attune.client.config.FlagTexts;
import dev.attune.e2e.cluster.InProcessCli;
import dev.attune.model.config.FlagSources;
import dev.attune.model.config.InstanceSpec;
import dev.attune.model.config.MaskedSecrets;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.StreamHandler;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A program gets the value of a secret, or is told that it does not. */
final class ProgramSecretsTest extends SharedNodeFixture {
    private static final String ACCEPT = " --accept-warning secret-empty";

    private static String toFlags(String apiKey) {
        return """
            {"flags": {
              "pay": {"state": "ENABLED", "variants": {"on": {"apiKey": "{secret}%s"}}, "defaultVariant": "on"},
              "tips": {"state": "ENABLED", "variants": {"on": "plain"}, "defaultVariant": "on"}}}
            """.formatted(apiKey);
    }

    private AttuneClient connect(String environment, String... grants) {
        String prefix = " --grant " + environment + "/";
        return AttuneClient.builder()
                .endpoints(node.cli().endpoints())
                .token(ok("token create t" + prefix + String.join(prefix, grants))
                        .strip())
                .snapshotDirectory(null)
                .build();
    }

    private static List<FlagTexts> readFlags(AttuneClient client, String environment) {
        Config config =
                client.config(InstanceSpec.of("i1", environment, "shop").readingFlags(new FlagSources(true, true)));
        List<FlagTexts> given = new CopyOnWriteArrayList<>();
        config.readFlags(new FlagReader() {
            @Override
            public Optional<String> veto(FlagTexts next) {
                return Optional.empty();
            }

            @Override
            public void apply(FlagTexts now) {
                given.add(now);
            }
        });
        return given;
    }

    @Test
    void secretOfAFlag_isDecryptedOrMaskedByTheGrantOnItsFile() {
        put("f1/shop/flags.json", toFlags("own\\\"${x}"));
        put("f1/flags/flags.json", toFlags("first"));
        try (AttuneClient trusted = connect("f1", "shop/*:read,read-secret", "flags/flags.json:read,read-secret");
                AttuneClient plain = connect("f1", "shop/*:read,read-secret", "flags/flags.json:read")) {
            List<FlagTexts> decrypted = readFlags(trusted, "f1");
            assertThat(decrypted.getLast().own()).contains("\"apiKey\": \"own\\\"${x}\"");
            assertThat(decrypted.getLast().shared()).contains("\"apiKey\": \"first\"");

            assertThat(node.ok(toFlags("second"), "put", "f1/flags/flags.json")).contains("1 instance");
            assertThat(decrypted.getLast().shared()).contains("\"apiKey\": \"second\"");

            assertThat(readFlags(plain, "f1").getLast().shared())
                    .contains(MaskedSecrets.MASK, "plain")
                    .doesNotContain("{sealed:", "second");
        }
    }

    private List<String> logStart(String environment) {
        List<String> lines = new CopyOnWriteArrayList<>();
        Logger logger = Logger.getLogger(ConfigClient.class.getName());
        StreamHandler handler = new StreamHandler() {
            @Override
            public void publish(LogRecord record) {
                lines.add(record.getMessage());
            }
        };
        logger.addHandler(handler);
        try (AttuneClient client = connect(environment, "*/*:read,read-secret")) {
            assertThat(client.config(InstanceSpec.of("i1", environment, "shop")).getString("size", ""))
                    .isEqualTo("1");
        } finally {
            logger.removeHandler(handler);
        }
        return lines;
    }

    @Test
    void start_namesEachSecretWithoutAValue() {
        put("s1/db/db.properties", "db.password={secret}\nmail.password={secret}\n");
        ok("file settings s1/db/db.properties --public true");
        put(
                "s1/shop/app.properties",
                "size=1\nattune.import=db/db.properties\nown={secret}\nmail.password={secret}x\n");
        put("s1/shop/copy.properties", "copy=${db/db.properties#db.password}\n");
        put("s1/shop/run.conf", "A={secret}\nB={secret}b\n");
        put("s1/shop/tls.key", "{secret}");

        assertThat(logStart("s1"))
                .singleElement()
                .asString()
                .contains(
                        "own in s1/shop/default/app.properties",
                        "db.password in s1/db/default/db.properties",
                        "db/db.properties#db.password in s1/shop/default/copy.properties",
                        "A in s1/shop/default/run.conf",
                        "s1/shop/default/tls.key")
                .doesNotContain("mail.password", "B in");

        ok("set s1/db/db.properties db.password x");
        ok("set s1/shop/app.properties own x");
        put("s1/shop/copy.properties", "copy=${db/db.properties#db.password}\n");
        put("s1/shop/run.conf", "A={secret}a\nB={secret}b\n");
        put("s1/shop/tls.key", "{secret}k");
        assertThat(logStart("s1")).isEmpty();
    }

    /** Runs each command that a refusal names, with the value on its standard input. */
    private void runAdvice(String refusal) {
        List<String> commands = Pattern.compile("attune ((?:set|put) [^;)]+)")
                .matcher(refusal)
                .results()
                .map(each -> each.group(1))
                .toList();
        assertThat(commands).as(refusal).isNotEmpty();
        for (String each : commands)
            node.ok("target-value\n", each.replace("'", "").split(" ", -1));
    }

    private void approve(String environment) {
        String token = ok("token create reviewer --role publisher").strip();
        var reviewer = new InProcessCli(directory, node.cli().endpoints(), token);
        for (String id : changes(environment, "REVIEW")) ok(reviewer, "change approve " + environment + " " + id);
        for (String id : changes(environment, "APPROVED")) ok("change release " + environment + " " + id);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void promotion_ofANewSecretKey_passesOnceTheNamedCommandHasSetIt(int approvals) {
        String from = "from" + approvals;
        String to = "to" + approvals;
        put(from + "/shop/app.yaml", "size: 1\n");
        ok("promote " + from + "/shop " + to);
        ok("environment settings " + to + " --approvals " + approvals);
        put(from + "/shop/app.yaml", "size: 2\ndb:\n  pin: '{secret}source-value'\n");
        String promote = "promote " + from + "/shop " + to;

        String refusal = exits(1, promote);
        assertThat(exits(1, promote + " --dry-run")).isEqualTo(refusal);
        assertThat(refusal).contains("Set it first", "attune set " + to + "/shop/default/app.yaml db.pin");
        assertThat(ok("get " + to + "/shop/app.yaml")).isEqualTo("size: 1\n");
        assertThat(changes(to, "REVIEW")).isEmpty();

        runAdvice(refusal);
        approve(to);
        assertThat(ok(promote)).doesNotContain("warning");
        approve(to);
        assertThat(ok("get " + to + "/shop/app.yaml --reveal")).contains("size: 2", "target-value");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        n1 | app.properties |                | pin={secret}source-value
        n2 | tls.key        |                | {secret}source-value
        n3 | app.json       | {"users": []}  | {"users": [{"name": "a", "pin": "{secret}source-value"}]}
        """)
    void promotion_ofASecretThatCannotBeSetFirst_namesTheOptionAndTheCommand(
            String from, String file, @Nullable String before, String content) {
        String promote = "promote " + from + "/shop " + from + "-next";
        if (before != null) {
            put(from + "/shop/" + file, before);
            ok(promote);
        }
        put(from + "/shop/" + file, content);

        String refusal = exits(1, promote);
        assertThat(refusal).contains("afterwards", ACCEPT);
        ok(promote + ACCEPT);
        runAdvice(refusal);

        ok(promote);
        assertThat(ok("get " + from + "-next/shop/" + file + " --reveal")).contains("target-value");
    }

    @Test
    void promotion_thatCopiesTheValue_needsNoOtherOption() {
        put("c1/shop/app.properties", "pin={secret}source-value\n");

        ok("promote c1/shop c1-next --copy-secrets");

        assertThat(ok("get c1-next/shop/app.properties --reveal")).contains("source-value");
    }

    @Test
    void webhookOfAChange_isShownWithoutItsPath() {
        put("w1/shop/app.properties", "size=1\n");
        ok(
                "change create w1 --set shop/app.properties:size=2 --strategy atomic --webhook http://127.0.0.1:9/T0KEN?k=V4L");

        assertThat(ok("change show w1 " + changes("w1", "DRAFT").getFirst() + " -o json"))
                .contains("http://127.0.0.1:9")
                .doesNotContain("T0KEN", "V4L");
    }
}
