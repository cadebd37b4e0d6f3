package dev.attune.cli.command.files;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.config.edit.KeyEdits;
import dev.attune.config.format.Document;
import dev.attune.model.Bytes;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class DottedNameNoteTest {
    private static final Bytes FILE = Bytes.utf8("hosts:\n  shop.example.com:\n    name: shop\nips:\n  a.org: 1\n");

    @Test
    void keyThatIsDeeperThanItsDottedSiblings_getsBrackets() {
        assertThat(suggest("hosts.new.example.com.name")).contains("hosts[new.example.com].name");
        assertThat(suggest("ips.b.org")).contains("ips[b.org]");
    }

    @Test
    void otherKeys_getNoNote() {
        assertThat(suggest("hosts.shop.example.com.name")).isEmpty();
        assertThat(suggest("hosts.localhost.name")).isEmpty();
        assertThat(suggest("pool.size.max")).isEmpty();
    }

    private static Optional<String> suggest(String key) {
        Bytes edited = KeyEdits.set("v.yaml", FILE, key, "2");
        return DottedNameNote.suggestKey(Document.stored("v.yaml", edited).tree(), key);
    }
}
