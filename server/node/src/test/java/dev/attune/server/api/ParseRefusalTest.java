package dev.attune.server.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.config.format.ParseMemory;
import dev.attune.config.format.ParseMeter;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Any parse may be refused for lack of memory. These tests refuse each parse of a write in turn. */
@Timeout(120)
final class ParseRefusalTest extends SharedNodeFixture {
    private static final String APP = "/apps/orders";
    private static final String FILE = APP + "/files/app.yaml";
    private static final String TEXT = "{\"application\": \"orders\", \"file\": \"app.yaml\", \"text\": \"size: 99\"}";

    private int environments;

    /** Each write gives an instance the value 99. */
    static Stream<Arguments> writes() {
        return Stream.of("none", "schema", "policy")
                .flatMap(rule -> Stream.of(
                        Arguments.of(rule, "PUT", FILE, "size: 99\nurl: ${host}\npassword: '{secret}x'\n"),
                        Arguments.of(rule, "PUT", FILE + "/keys/size", "99"),
                        Arguments.of(rule, "PUT", FILE + "/gray/all", "{\"text\": \"size: 99\", \"percent\": 100}"),
                        Arguments.of(rule, "POST", FILE + "/gray/canary/promote", ""),
                        Arguments.of(rule, "POST", FILE + "/rollback?to=2", ""),
                        Arguments.of(
                                rule.replace("policy", "none"),
                                "POST",
                                "/rollouts?wait=60",
                                "{\"files\": [" + TEXT + "]}")));
    }

    @ParameterizedTest
    @MethodSource("writes")
    void refusedParse_bypassesNoRule_andIsNotReportedForAnAppliedWrite(
            String rule, String method, String path, String body) throws Exception {
        // A write is planned again after one failure.
        for (boolean persistent : List.of(false, true)) refuseEachParse(rule, method, path, body, persistent);
    }

    private void refuseEachParse(String rule, String method, String path, String body, boolean persistent)
            throws Exception {
        String env = prepare(rule);
        for (int parse = 1; ; parse++) {
            var memory = new RefusingMemory(parse, persistent);
            ParseMeter.install(memory);
            HttpResponse<String> response;
            try {
                response = call(method, env + path, body);
            } finally {
                ParseMeter.uninstall(memory);
            }
            boolean succeeded = response.statusCode() < 300;
            String what = "parse " + parse + ": " + response.body();

            assertThat(readSize(env)).as(what).isEqualTo(succeeded ? "99" : "1");
            if (response.statusCode() != 429) assertThat(succeeded).as(what).isEqualTo(rule.equals("none"));
            if (memory.remaining.get() > 0) {
                assertThat(parse).as("attempts").isGreaterThan(1);
                return;
            }
            if (succeeded) env = prepare(rule);
        }
    }

    private String prepare(String rule) throws Exception {
        String env = "/api/v1/envs/e" + ++environments;
        callOk("PUT", env + FILE, "size: 1\n");
        callOk("PUT", env + FILE + "/gray/canary", "{\"text\": \"size: 99\", \"percent\": 0}");
        if (rule.equals("schema")) {
            callOk("PUT", env + APP + "/files/s.schema.json", "{\"properties\": {\"size\": {\"maximum\": 10}}}");
            callOk("PUT", env + FILE + "/settings", "{\"schema\": \"s.schema.json\"}");
        }
        if (rule.equals("policy"))
            callOk(
                    "PUT",
                    env + APP + "/files/careful.policy",
                    "kind: RolloutPolicy\nmetadata: {name: careful, app: orders}\nspec: {match: {keys: [size]}, stages: [1, 100%]}\n");
        return env;
    }

    private String readSize(String env) throws Exception {
        return callOk("GET", env + APP + "/effective?instance=i1", "")
                .findValue("value")
                .asText();
    }

    /** Refuses one operation, and if persistent, all later ones. */
    private static final class RefusingMemory implements ParseMemory {
        final AtomicInteger remaining;
        private final boolean persistent;

        RefusingMemory(int number, boolean persistent) {
            this.persistent = persistent;
            remaining = new AtomicInteger(number);
        }

        @Override
        public long heapBytes() {
            return 1 << 30;
        }

        @Override
        public void admit(long textBytes) {}

        @Override
        public ParseMemory.Account open(boolean waits) {
            int left = waits ? 1 : remaining.decrementAndGet();
            boolean refuses = left == 0 || (persistent && left < 0);
            return new ParseMemory.Account() {
                @Override
                public void add(long bytes) {
                    if (refuses) throw new AttuneException(ErrorCode.OVERLOADED, "No memory.");
                }

                @Override
                public void close(@Nullable Object result) {}
            };
        }
    }
}
