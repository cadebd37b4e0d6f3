package dev.attune.model.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.attune.model.Bytes;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.List;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Test;

final class TextFileTest {
    private static final String TEXT = "greeting=你好 é\r\nb=1\r\n";

    @Test
    void textIsTheSame_withAMarkOrWithoutAndInUtf16() {
        for (Bytes each : List.of(
                Bytes.utf8(TEXT),
                Bytes.utf8("\ufeff" + TEXT),
                bytes("\ufeff" + TEXT, StandardCharsets.UTF_16LE),
                bytes("\ufeff" + TEXT, StandardCharsets.UTF_16BE))) {
            TextFile file = TextFile.of(each);
            assertThat(file.text()).isEqualTo(TEXT);
            assertThat(file.lineEnd()).isEqualTo("\r\n");
            assertThat(file.encoded(TEXT)).as("written back").isEqualTo(each);
        }
    }

    @Test
    void declaredEncodings_areReadAndWrittenBack() {
        for (String name : List.of("GBK", "gb2312", "Big5", "Shift_JIS", "EUC-KR", "windows-1251", "ISO-8859-1")) {
            String word = name.equals("ISO-8859-1") ? "Grüße" : name.equals("windows-1251") ? "Привет" : "中";
            String text = "<?xml version='1.0' encoding='" + name + "'?>\n<c>" + word + "</c>";
            Bytes bytes = bytes(text, Charset.forName(name));

            TextFile file = TextFile.of(bytes);

            assertThat(file.text()).isEqualTo(text);
            assertThat(file.encoded(text)).isEqualTo(bytes);
        }
    }

    @Test
    void utf8ThatDeclaresAnotherEncoding_isReadAsWhatItIs() {
        for (String declared : List.of("GBK", "ISO-8859-1", "UTF-16", "US-ASCII")) {
            String text = "<?xml version=\"1.0\" encoding=\"" + declared + "\"?><c>你好</c>";
            assertThat(TextFile.of(Bytes.utf8(text)).text()).isEqualTo(text);
        }
    }

    @Test
    void otherEncodings_areRefusedWithPlaceAndWayOut() {
        Bytes latin = bytes("a=1\r\ngreeting=Grüße", StandardCharsets.ISO_8859_1);
        UnreadableTextException refused = catchThrowableOfType(UnreadableTextException.class, () -> TextFile.of(latin));
        assertThat(refused)
                .hasMessage(
                        "line 2, column 12: not UTF-8 (expected: save the file as UTF-8, as iconv -f ENCODING -t UTF-8 FILE does)");
        assertThat(List.of(refused.line(), refused.column())).containsExactly(2, 12);

        for (Charset each : List.of(StandardCharsets.UTF_16LE, StandardCharsets.UTF_16BE))
            assertThatThrownBy(() -> TextFile.of(bytes("size=5\n", each)))
                    .hasMessageContaining("looks like UTF-16")
                    .hasMessageContaining("save the file as UTF-8");
        assertThatThrownBy(() -> TextFile.of(bytes("\ufeffsize=5\n", Charset.forName("UTF-32LE"))))
                .hasMessageContaining("UTF-32");
        assertThatThrownBy(() -> TextFile.of(Bytes.utf8("<?xml version='1.0' encoding='latin-0'?><a/>")))
                .hasMessageContaining("latin-0 is not known");
        assertThatThrownBy(() ->
                        TextFile.of(bytes("\ufeffab", StandardCharsets.UTF_16LE).concat(Bytes.utf8("c"))))
                .hasMessageContaining("line 1, column 3: not UTF-16LE");
    }

    @Test
    void characterThatTheEncodingLacks_isRefusedWhenWritten() {
        TextFile file =
                TextFile.of(bytes("<?xml version='1.0' encoding='ISO-8859-1'?><c>ü</c>", StandardCharsets.ISO_8859_1));

        assertThatThrownBy(() -> file.encoded("<c>\n你</c>")).hasMessageContaining("line 2, column 1: a character that");
    }

    @Test
    void secret_isWhatTheOnlyLineSays() {
        for (String each : List.of("t0k", "\ufefft0k\r\n", "  t0k\u00a0\n\n", "\u200bt0k"))
            assertThat(TextFile.secret("token file", each.getBytes(StandardCharsets.UTF_8)))
                    .isEqualTo("t0k");
        assertThat(TextFile.secret("token file", "\ufefft0k\r\n".getBytes(StandardCharsets.UTF_16LE)))
                .isEqualTo("t0k");
    }

    @Test
    void secretThatCannotBeSent_isRefusedWithoutShowingIt() {
        for (String each : List.of("t0k\nt1k", "t0k\u0000t1k", "t0k你", "t0k\u200bt1k", " \n"))
            assertThatThrownBy(() -> TextFile.secret("token file", each))
                    .isInstanceOf(UnreadableTextException.class)
                    .hasMessageStartingWith("token file: ")
                    .hasMessageNotContaining("t0k")
                    .hasMessageNotContaining("t1k");
    }

    @Property(seed = "4711")
    void everyBytes_areReadOrRefusedAndWrittenBackAlike(@ForAll byte[] bytes) {
        TextFile file;
        try {
            file = TextFile.of(Bytes.copyOf(bytes));
        } catch (UnreadableTextException refused) {
            assertThat(refused.problem()).contains("expected: ");
            return;
        }
        assertThat(file.encoded(file.text())).isEqualTo(Bytes.wrap(bytes));
    }

    private static Bytes bytes(String text, Charset charset) {
        return Bytes.wrap(text.getBytes(charset));
    }
}
