package dev.attune.e2e.domain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.cli.output.CliJson;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The audit records of a notification channel. No event of its types occurs, so nothing is sent. */
final class AuditedChannelsTest extends SharedNodeFixture {
    @Test
    void eachRecord_saysWhatChanged_withoutTheUrlOrTheKey() throws IOException {
        String origin = node.cli().endpoints();
        write("first.url", origin + "/Sesame-1");
        write("second.url", origin + "/Sesame-2");
        write("key", "whsec_U2VzYW1lU2VzYW1lU2VzYW1lU2VzYW1l");
        put("prod/pay/a.properties", "size=1");
        ok("notify allow " + origin);

        ok("notify set prod/chat --type webhook --url-file first.url --events approval-waiting");
        ok("notify set prod/chat --url-file first.url");
        ok("notify set prod/chat --url-file second.url");
        ok("notify set prod/chat --signing-key-file key");
        ok("notify set prod/chat --events problem --apps pay");
        ok("notify remove prod/chat");

        String log = ok("audit list --target prod/chat -o json");
        List<String> details = CliJson.parse(log.getBytes(StandardCharsets.UTF_8))
                .findValuesAsString("detail")
                .reversed();
        assertThat(log).doesNotContain("Sesame", "whsec", "sealed");
        assertThat(details.getFirst())
                .startsWith("type=webhook (before: unset), destination=" + origin)
                .contains("url=new (before: unset)", "events+=approval-waiting");
        assertThat(details.subList(1, 5))
                .containsExactly(
                        "nothing changed",
                        "url=new (before: ••••••)",
                        "signingKey=new (before: ••••••)",
                        "events+=problem, events-=approval-waiting, applications+=pay");
        assertThat(details.getLast()).contains("destination=unset (before: " + origin + ")", "events-=problem");
    }
}
