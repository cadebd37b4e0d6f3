package dev.attune.services.publish;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.attune.access.Principal;
import dev.attune.http.RequestWarnings;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import dev.attune.services.auth.Callers;
import dev.attune.services.keyspace.ReadLevel;
import dev.attune.services.keyspace.StoreKeyspace;
import dev.attune.services.pipeline.PublishResult;
import dev.attune.services.policies.InstanceReader;
import dev.attune.services.policies.PolicyTexts;
import dev.attune.services.secrets.SecretKeys;
import dev.attune.services.secrets.Secrets;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Writes that succeed with a warning below the level that changes them. */
final class LevelWarningsTest {
    private static final Coordinate FILE = new Coordinate("prod", "orders", "default", "application.yaml");
    private static final Principal ADA = Callers.administrator("ada");

    @AutoClose
    private final StoreKeyspace store = new StoreKeyspace();

    private final FileServices files;

    LevelWarningsTest(@TempDir Path directory) throws IOException {
        Path keys = Files.writeString(
                Files.createTempFile(directory, "keys", ""),
                "k1 " + Base64.getEncoder().encodeToString(new byte[32]));
        files = FileServices.create(
                store, Clock.systemUTC(), new Secrets(SecretKeys.read(keys)), new PolicyTexts(), InstanceReader.NONE);
    }

    private List<String> put(String text) {
        PublishResult done = files.publisher().publish(ADA, FILE, Bytes.utf8(text), WriteOptions.because(""));
        RequestWarnings warnings = new RequestWarnings();
        return warnings.collect(() -> {
            files.publisher().checkContent(ADA, FILE, done);
            return warnings.listNotes();
        });
    }

    private String read() {
        return files.reader()
                .read(ADA, FILE, ReadLevel.LINEARIZABLE)
                .release()
                .text()
                .toUtf8();
    }

    @Test
    void unknownTag_isRefusedFromLevel3_andAStoredOneStaysReadable() {
        store.setCompatibilityLevel(2);
        assertThat(put("a: 1\npassword: !Winter2026"))
                .singleElement()
                .asString()
                .startsWith("line 2,");

        store.setCompatibilityLevel(3);
        assertThat(read()).contains("!Winter2026");
        assertThatThrownBy(() -> put("password: !Summer2027")).hasMessageContaining("line 1, column 11");
        assertThat(put("password: '!Summer2027'")).isEmpty();
    }

    @Test
    void plaintextOverASecret_isEncryptedFromLevel2() {
        store.setCompatibilityLevel(1);
        put("password: '{secret}one'");
        assertThat(put("password: none")).singleElement().asString().contains("password was a secret");
        assertThat(read()).isEqualTo("password: none");

        store.setCompatibilityLevel(2);
        put("password: '{secret}two'");
        assertThat(put("password: none")).isEmpty();
        assertThat(read()).doesNotContain("none");
    }
}
