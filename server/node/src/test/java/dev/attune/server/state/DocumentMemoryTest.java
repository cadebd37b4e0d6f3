package dev.attune.server.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.attune.config.format.Document;
import dev.attune.config.format.Documents;
import dev.attune.config.format.ParseMemory;
import dev.attune.config.format.ParseMeter;
import dev.attune.config.schema.FileSchema;
import dev.attune.http.memory.MemoryShare;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class DocumentMemoryTest {
    private static final int LIMIT = 4 << 20;
    // 1 KB of text, 20,000 keys, about 3 MB of memory.
    private static final String EXPANDING = "a: &a [" + "1,".repeat(199) + "1]\nb: [" + "*a,".repeat(98) + "*a]";
    private static final String SMALL = "a: [" + "1,".repeat(500) + "1]";

    private final MemoryShare share = new MemoryShare("documents", () -> LIMIT);
    private final AtomicBoolean congested = new AtomicBoolean();
    private final DocumentMemory memory = new DocumentMemory(share, congested::get);
    private final List<Object> retained = new ArrayList<>();

    @BeforeEach
    void install() {
        ParseMeter.install(memory);
    }

    @AfterEach
    void uninstall() {
        ParseMeter.uninstall(memory);
    }

    @Test
    void retainedKeys_fillTheShare_untilTheyAreUnreachable() {
        fill();
        assertOverloaded(() -> parse(EXPANDING), "memory for documents");

        retained.clear();
        await().ignoreExceptions().until(() -> parse(EXPANDING).size() == 20_000);
    }

    @Test
    void filesParsedOneAfterAnother_areNeverRefused() {
        for (int i = 0; i < 5; i++) parse(EXPANDING);

        assertThat(share.refused()).isZero();
    }

    @Test
    void fullShare_servesDeliveries_andSmallFilesUpToTheirReserve() {
        fill();

        assertThat(ParseMeter.measureDelivery(() -> parse(EXPANDING))).hasSize(20_000);
        assertThat(parse(SMALL)).hasSize(501);
        assertOverloaded(
                () -> IntStream.range(0, 100).forEach(i -> retained.add(parse(SMALL))), "memory for documents");
    }

    @Test
    void whileAThreadOverdraws_requestsAreRefused_andDeliveriesWait() throws Exception {
        var request = new FutureTask<>(() -> parse(EXPANDING));
        var delivery = new FutureTask<>(() -> ParseMeter.measureDelivery(() -> parse(EXPANDING)));
        Thread delivering = new Thread(delivery);
        ParseMemory.Account overdraft = memory.open(false);
        try {
            overdraft.add(2L * LIMIT);
            new Thread(request).start();
            assertThatThrownBy(request::get).hasMessageContaining("memory for documents");

            delivering.start();
            await().until(() -> delivering.getState() == Thread.State.WAITING);
            assertOverloaded(() -> parse(EXPANDING), "memory for documents");
        } finally {
            overdraft.close(null);
        }

        assertThat(delivery.get()).hasSize(20_000);
        assertThat(share.used()).isZero();
    }

    @Test
    void delivery_isCountedUntilItEnds() {
        long used = ParseMeter.measureDelivery(() -> {
            parse(EXPANDING);
            return share.used();
        });

        assertThat(used).isGreaterThan(LIMIT / 2);
        assertThat(share.used()).isZero();
    }

    @Test
    void workThatRetainsMoreThanTheShare_isNotRefusedForItsOwnFiles() {
        assertThat(ParseMeter.measure(() -> {
                    fill();
                    return parse(EXPANDING);
                }))
                .hasSize(20_000);
    }

    @Test
    void congestion_refusesOnlyLargeFiles() {
        congested.set(true);

        assertOverloaded(() -> parse(EXPANDING), "backlog");
        // Refused before the syntax error is found.
        assertOverloaded(() -> parse("]" + " ".repeat(40_000)), "backlog");
        assertThat(parse(SMALL)).hasSize(501);
    }

    @Test
    void refusedValidation_isNoVerdict_andTheSchemaWorksAfterwards() {
        FileSchema schema = FileSchema.of(
                "s.schema.json",
                Bytes.utf8("{\"properties\": {\"a\": {\"not\": {\"pattern\": \"^b$|(a{200}){100}\"}}}}"));
        Document invalid = Document.read("a.properties", Bytes.utf8("a=b"));

        congested.set(true);
        assertOverloaded(() -> schema.check(invalid), "backlog");
        congested.set(false);
        assertThatThrownBy(() -> schema.check(invalid)).hasMessageContaining("does not match its schema");
    }

    private void fill() {
        retained.add(parse(EXPANDING));
        retained.add(parse(EXPANDING));
    }

    private static Map<String, String> parse(String yaml) {
        return Objects.requireNonNull(Documents.keys("a.yaml", Bytes.utf8(yaml)));
    }

    private static void assertOverloaded(Runnable work, String message) {
        assertThatThrownBy(work::run)
                .hasMessageContaining(message)
                .isInstanceOfSatisfying(
                        AttuneException.class, e -> assertThat(e.code()).isEqualTo(ErrorCode.OVERLOADED));
    }
}
