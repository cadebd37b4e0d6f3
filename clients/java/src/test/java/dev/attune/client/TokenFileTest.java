package dev.attune.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.attune.model.text.UnreadableTextException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class TokenFileTest {
    @TempDir
    Path directory;

    @Test
    void tokenInPlaceOfItsPath_isNotPrinted() {
        String secret = "Z".repeat(43);

        assertThatThrownBy(() -> new TokenFile(Path.of("attune_" + secret)))
                .hasMessageContaining("attune_***")
                .cause()
                .hasMessageNotContaining(secret);
    }

    @Test
    void replacedFile_countsFromTheNextQuestionOn() throws IOException {
        Path file = Files.writeString(directory.resolve("token"), "first\n");
        TokenFile token = new TokenFile(file);
        assertThat(token.get()).isEqualTo("first");

        Files.writeString(file, "second\r\n");

        assertThat(token.get()).isEqualTo("second");
    }

    @Test
    void fileThatIsGoneOrEmptyForAMoment_leavesItsLastContent() throws IOException {
        Path file = Files.writeString(directory.resolve("token"), "first");
        TokenFile token = new TokenFile(file);

        Files.writeString(file, "");
        assertThat(token.get()).isEqualTo("first");
        Files.delete(file);
        assertThat(token.get()).isEqualTo("first");
    }

    @Test
    void byteOrderMark_isNoPartOfTheToken() throws IOException {
        assertThat(new TokenFile(Files.writeString(directory.resolve("utf8"), "\ufeffsecret\n")).get())
                .isEqualTo("secret");
        Path wide = Files.write(directory.resolve("utf16"), "\ufeffsecret\r\n".getBytes(StandardCharsets.UTF_16LE));
        assertThat(new TokenFile(wide).get()).isEqualTo("secret");
    }

    @Test
    void noFileAtTheStart_isRefusedByItsPath() {
        Path file = directory.resolve("missing");
        assertThatThrownBy(() -> AttuneClient.builder().tokenFile(file))
                .isInstanceOf(UncheckedIOException.class)
                .hasMessageContaining(file.toString());
    }

    @Test
    void twoLines_areRefusedWithoutShowingThem() throws IOException {
        Path file = Files.writeString(directory.resolve("token"), "sesame\nopen\n");
        assertThatThrownBy(() -> new TokenFile(file))
                .isInstanceOf(UnreadableTextException.class)
                .hasMessageContaining(file.toString())
                .hasMessageNotContaining("sesame")
                .hasMessageNotContaining("open");
    }
}
