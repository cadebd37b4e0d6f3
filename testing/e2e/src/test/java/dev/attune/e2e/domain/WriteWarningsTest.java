package dev.attune.e2e.domain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.api.warnings.CodedWarning;
import dev.attune.client.AttuneClient;
import dev.attune.config.edit.KeyEdit;
import dev.attune.config.release.ReleaseMetadata;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.files.tuned.TuningRecord;
import dev.attune.services.write.FileWriter;
import dev.attune.services.write.edits.FileEdit;
import dev.attune.services.write.publish.FileServices;
import java.net.http.HttpHeaders;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** A write of a whole file gets the same warnings and notes, whichever way it takes. */
final class WriteWarningsTest extends VotingFixture {
    private static final String POLICY = """
            kind: TuningPolicy
            metadata: {name: pool, app: orders}
            spec:
              mode: auto
              file: app.properties
              key: size
              envelope: [1, 100]
              steps: {when: 'avg(heap, 30s) > 0.8', set: 50}
            """;

    enum Way {
        REST,
        SMALL_SDK_WRITE,
        LARGE_SDK_WRITE,
        CHANGE
    }

    /** A situation, and a part of what the writer must hear. */
    enum Situation {
        PLAIN(""),
        SCHEDULED_CHANGE("is scheduled to set size"),
        RULE_WITHOUT_KEY("matches nothing"),
        ABSTENTION("it is paused"),
        HALVED_LIST("goes from 20 to 1 entries"),
        OVERLAY("east"),
        CANARY_RULE("trial"),
        TUNED_VALUE("Policy pool "),
        PINNED_VALUE("which is pinned");

        final String message;

        Situation(String message) {
            this.message = message;
        }
    }

    static Stream<Arguments> table() {
        return Stream.of(Situation.values())
                .flatMap(each -> Stream.of(Way.values()).map(way -> Arguments.of(each, way)));
    }

    @ParameterizedTest(name = "{0}, {1}")
    @MethodSource("table")
    void writer_hearsOfTheSituationOnce(Situation situation, Way way) throws Exception {
        prepare(situation);

        List<String> heard = write(way, situation == Situation.RULE_WITHOUT_KEY ? "other=2\n" : "size=2\nhosts[0]=a\n");

        // The SDK names its base release, so its value counts as set by a person, and a pin goes on to hold it.
        boolean bySdk = way == Way.SMALL_SDK_WRITE || way == Way.LARGE_SDK_WRITE;
        boolean quiet = situation == Situation.PLAIN || (situation == Situation.PINNED_VALUE && bySdk);
        assertThat(heard)
                .as("%s", heard)
                .filteredOn(each -> each.contains(situation.message))
                .hasSize(quiet ? 0 : 1);
    }

    @Test
    void keyInChinese_isReadableInANote() throws Exception {
        put(file, "超时=1\n");
        put(environment + "/orders/east/app.properties", "超时=9\n");

        assertThat(exits(0, "set " + file + " 超时 2"))
                .contains("warning: ", "超时")
                .doesNotContain("??", "\\u");
        assertThat(write(Way.SMALL_SDK_WRITE, "超时=3\n"))
                .singleElement()
                .asString()
                .contains("超时");
        assertThat(write(Way.REST, "超时=4\n")).singleElement().asString().contains("\\u8d85\\u65f6");
    }

    private void prepare(Situation situation) {
        switch (situation) {
            case PLAIN -> put(environment + "/orders/east/other.properties", "size=9\n");
            case SCHEDULED_CHANGE -> {
                ok("change create " + environment + " --submit --set orders/app.properties:size=10");
                ok("change schedule " + environment + " "
                        + changes(environment, "APPROVED").get(0) + " --at "
                        + Instant.now().plus(Duration.ofDays(1)).getEpochSecond());
            }
            case RULE_WITHOUT_KEY -> putPolicy();
            case HALVED_LIST ->
                put(
                        file,
                        IntStream.range(0, 20)
                                .mapToObj(i -> "hosts[" + i + "]=a\n")
                                .collect(Collectors.joining()));
            case ABSTENTION ->
                connect("i1", new Pool() {
                    @Override
                    public Optional<String> findAbstention() {
                        return Optional.of("it is paused");
                    }
                });
            case OVERLAY -> put(environment + "/orders/east/app.properties", "size=9\n");
            case CANARY_RULE -> node.ok("size=9\n", "canary", "set", file, "trial", "--percent", "10", "-f", "-");
            case TUNED_VALUE -> tune();
            case PINNED_VALUE -> pin();
        }
    }

    private void putPolicy() {
        put(environment + "/orders/pool.policy", POLICY);
    }

    /** Makes the step that the policy would make under load. */
    private void tune() {
        putPolicy();
        KeyspaceClient store = new KeyspaceClient(node.keyspace());
        new FileWriter(FileServices.create(node.keyspace(), Clock.systemUTC()).pipeline())
                .write(
                        new FileEdit.EditKeys(locate(), ReleaseMetadata.ANY_BASE, List.of(KeyEdit.set("size", "50"))),
                        new ReleaseMetadata("pool", "", System.currentTimeMillis(), ReleaseMetadata.ANY_BASE)
                                .byPolicy(),
                        List.of(TuningRecord.planChange(store, locate(), 2, "size", "1", List.of("50"))),
                        null);
    }

    private void pin() {
        putPolicy();
        ok("tune pin " + environment + "/orders size --file app.properties");
    }

    private Coordinate locate() {
        return new Coordinate(environment, "orders", "default", "app.properties");
    }

    private List<String> write(Way way, String content) throws Exception {
        return switch (way) {
            case REST -> listWarnings(putAsync("app.properties", content).join().headers());
            case SMALL_SDK_WRITE -> publish(content);
            case LARGE_SDK_WRITE -> publish(content + "# padding\n".repeat(2_000));
            case CHANGE -> releaseChange(content);
        };
    }

    private List<String> publish(String content) {
        AttuneClient client = AttuneClient.builder()
                .endpoints(node.cli().endpoints())
                .token(node.cli().token())
                .snapshotDirectory(null)
                .callTimeout(Duration.ofMinutes(1))
                .build();
        clients.add(client);
        return client.files().publish(locate(), Bytes.utf8(content), "").join().warnings();
    }

    private List<String> releaseChange(String content) throws Exception {
        List<String> earlier = changes(environment, "APPROVED");
        write("next.properties", content);
        ok("change create " + environment + " --submit --put orders/app.properties=next.properties");
        String id = changes(environment, "APPROVED").stream()
                .filter(each -> !earlier.contains(each))
                .findFirst()
                .orElseThrow();
        return listWarnings(rest().send("POST", "/api/v1/envs/" + environment + "/changes/" + id + "/release", "")
                .headers());
    }

    private static List<String> listWarnings(HttpHeaders headers) {
        assertThat(headers.firstValue("Content-Type")).contains("application/json");
        return Stream.of("Attune-Warning", CodedWarning.HEADER)
                .flatMap(name -> headers.allValues(name).stream())
                .toList();
    }
}
