package dev.attune.model.session;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.model.Bytes;
import dev.attune.model.config.ConfigCodec;
import dev.attune.model.config.ConfigUpdate;
import dev.attune.model.config.Digests;
import dev.attune.model.config.FileContent;
import dev.attune.model.kv.Event;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.wire.Encoder;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Pins the bytes of each frame, because the last release's SDK must work with these nodes. */
final class SessionWireFormatTest {
    private static List<String> readRecorded() throws IOException {
        try (InputStream in = SessionWireFormatTest.class.getResourceAsStream("frames.txt")) {
            assertThat(in).isNotNull();
            return new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.startsWith("#"))
                    .toList();
        }
    }

    /** That these bytes are also read as they are written, {@link SessionCodecTest} shows. */
    @Test
    void everyFrame_hasItsRecordedBytes() throws IOException {
        List<String> today = new ArrayList<>();
        SessionCodecTest.clientFrames().forEach(each -> today.add(line("client", each, ClientFrameCodec.encode(each))));
        SessionCodecTest.serverFrames().forEach(each -> today.add(line("server", each, ServerFrameCodec.encode(each))));
        today.add(line(
                "content", update(), ConfigCodec.write(new Encoder(), update()).toArray()));

        assertThat(today).containsExactlyElementsOf(readRecorded());
    }

    private static String line(String who, Object frame, byte[] bytes) {
        return who + " " + frame.getClass().getSimpleName() + " "
                + HexFormat.of().formatHex(bytes);
    }

    private static ConfigUpdate update() {
        Bytes text = Bytes.utf8("b=1\na=2\n");
        Map<String, String> keys = new LinkedHashMap<>();
        keys.put("b", "1");
        keys.put("a", "2");
        FileContent known = new FileContent("a.properties", "default", 3, 9, Digests.sha256(text), text, keys);
        FileContent plain = new FileContent("b.txt", "zone", 1, 8, Digests.sha256(text), text, null);
        return new ConfigUpdate(11, false, List.of(known, plain), List.of("gone.yaml"));
    }

    @Test
    void recordedEvents_areRead() {
        String encoded = "050101016b0176020503ffffffffffffffffff0101016b017502040200";
        KeyValue now = new KeyValue(Bytes.utf8("k"), Bytes.utf8("v"), 2, 5, 3, -1);
        KeyValue before = new KeyValue(Bytes.utf8("k"), Bytes.utf8("u"), 2, 4, 2, 0);

        assertThat(WatchBatch.read(Bytes.wrap(HexFormat.of().parseHex(encoded))))
                .isEqualTo(new WatchBatch(5, true, List.of(new Event(now, before))));
    }
}
