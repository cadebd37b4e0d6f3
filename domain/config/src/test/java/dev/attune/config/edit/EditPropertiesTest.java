package dev.attune.config.edit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.config.format.Document;
import dev.attune.config.format.Format;
import dev.attune.config.format.ParseLimits;
import dev.attune.config.promotion.DifferenceKind;
import dev.attune.config.promotion.KeyDifference;
import dev.attune.config.promotion.KeyPromotion;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** On random files, no edit is refused and only the intended bytes change. */
@Tag("full")
final class EditPropertiesTest {
    private static final long SEED = Long.getLong("attune.seed", 1);
    private static final int TRIES = Integer.getInteger("attune.tries", 60);
    private static final List<String> PIECES = List.of(
            "a", "1", " ", ": ", "#", "'", "\"", "\\", "\n", "\r", "\t", "[", "]", "{", "}", ",", "<", "&", "*", "=",
            "//", "---", "😀");

    private final Random random = new Random(SEED);

    @Test
    void set_changesOnlyTheBytesOfTheValue() {
        forEachFile((written, file) -> {
            RandomFile.Value old = pick(written.values);
            String value = old.number() ? "-123" : "word";

            assertThat(KeyEdits.apply(file, KeyEdit.set(old.key(), value)).text())
                    .isEqualTo(
                            written.text.replace(old.start(), old.end(), value).toString());
        });
    }

    @Test
    void anyString_isReadBackAndStaysInItsPlace() {
        forEachFile((written, file) -> {
            RandomFile.Value old = pick(written.values);
            String value = (pick(PIECES) + pick(PIECES) + pick(PIECES) + pick(PIECES)).strip();
            Document result = KeyEdits.apply(file, new KeyEdit(old.key(), value, LiteralType.STRING, null));

            assertThat(result.keys()).containsEntry(old.key(), value).hasSize(written.values.size());
            assertThat(result.text())
                    .startsWith(file.text().substring(0, old.start() - 1))
                    .endsWith(file.text()
                            .substring(Math.min(old.end() + 1, file.text().length())));
        });
    }

    @Test
    void replacingManyValuesAtOnce_equalsSettingThemOneByOne() {
        forEachFile((written, file) -> {
            Map<String, String> values = new HashMap<>();
            Document expected = file;
            for (RandomFile.Value each : written.values) {
                if (random.nextInt(3) == 0) continue;
                String value = "v" + pick(PIECES) + pick(PIECES) + "v";
                values.put(each.key(), value);
                expected = KeyEdits.apply(expected, new KeyEdit(each.key(), value, LiteralType.STRING, null));
            }

            Document mapped = file.withContent(KeyEdits.mapped(file, values::getOrDefault));
            assertThat(toComparable(mapped)).isEqualTo(toComparable(expected));
        });
    }

    /** Only an edit keeps properties ASCII. A revealed secret or a reference reaches its reader as UTF-8. */
    private static String toComparable(Document file) {
        if (file.format() != Format.PROPERTIES) return file.text();
        return EditOutput.FILE.escape(
                file.text(), (c, i) -> c > 0x7f ? String.format(Locale.ROOT, "\\u%04X", (int) c) : null);
    }

    @Test
    void anyEncryptedSecret_canBeRevealed() {
        String encrypted = "{sealed:1.k.app~AA}";
        forEachFile((written, file) -> {
            String key = pick(written.values).key();
            String given = pick(List.of("", " ", "\n    ", "\u3000")) + pick(PIECES) + pick(PIECES) + pick(PIECES);
            boolean element = file.format() == Format.XML && !key.contains("@");
            String secret = element ? given.stripTrailing() : given;
            Document marked = KeyEdits.apply(file, new KeyEdit(key, "{secret}" + secret, LiteralType.STRING, null));
            Document stored;
            try {
                stored = SecretMarks.encrypt(
                        "file",
                        file.format(),
                        marked.bytes(),
                        plaintext -> {
                            assertThat(plaintext).isEqualTo(secret);
                            return encrypted;
                        },
                        ParseLimits.DEFAULT);
            } catch (AttuneException refused) {
                assertThat(refused).hasMessageContaining("may continue on the next line");
                return;
            }
            Bytes revealed = KeyEdits.mapped(stored, (name, value) -> value.replace(encrypted, secret));

            assertThat(file.withContent(revealed).keys()).containsEntry(key, element ? secret.strip() : secret);
        });
    }

    @Test
    void newKeyOrElement_onlyInsertsBytes() {
        forEachFile((written, file) -> {
            String key = written.lists.isEmpty() || random.nextBoolean()
                    ? Splice.join(pick(written.maps), "n.m")
                    : pick(written.lists) + pick(List.of("[+]", "[+].n"));
            Document result = KeyEdits.apply(file, KeyEdit.set(key, "added"));

            assertThat(result.keys())
                    .containsAllEntriesOf(file.keys())
                    .containsValue("added")
                    .hasSize(written.values.size() + 1);
            assertThat(result.text()).containsSubsequence(file.text().split("", 0));
        });
    }

    @Test
    void removal_keepsAllOtherValuesAndCommentLines() {
        forEachFile((written, file) -> {
            for (int index = 0; index < written.values.size(); index++) {
                Document result = KeyEdits.apply(
                        file, KeyEdit.remove(written.values.get(index).key()));
                List<String> others = new ArrayList<>(file.values());
                others.remove(index);

                assertThat(result.values().stream().filter(value -> !value.isEmpty()))
                        .containsExactlyElementsOf(others);
                assertThat(written.commentLines).allMatch(result.text()::contains);
                // An emptied map or list is the only thing that a removal writes.
                assertThat(file.text())
                        .containsSubsequence(
                                result.text().replaceAll(" ?(\\[]|\\{})", "").split("", 0));
            }
        });
    }

    @Test
    void promotion_givesTheSelectedKeysTheirSourceValuesAndKeepsTheOthers() {
        forEachFile((written, target) -> {
            for (int i = written.values.size() - 1; i >= 0; i--)
                written.text.insert(written.values.get(i).end() - 1, '7');
            Document source = target.withContent(Bytes.utf8(written.text.toString()));
            KeyPromotion promotion = new KeyPromotion(source, target);
            List<KeyDifference> selected = new ArrayList<>(promotion.findDifferences(EditPropertiesTest::compare));
            StringBuilder expected = new StringBuilder(target.text());
            for (int i = written.values.size() - 1; i >= 0; i--)
                if (random.nextBoolean() && !written.values.get(i).key().contains("[")) selected.remove(i);
                else expected.insert(written.values.get(i).end() - 1, '7');

            assertThat(promotion.apply(selected).text()).isEqualTo(expected.toString());
        });
    }

    @Test
    void promotionBetweenUnrelatedFiles_leavesNoDifference() {
        forEachFile((written, target) -> {
            Document source = target.withContent(Bytes.utf8(new RandomFile(random, target.format()).text.toString()));
            KeyPromotion promotion = new KeyPromotion(source, target);

            assertThat(promotion
                            .apply(promotion.findDifferences(EditPropertiesTest::compare))
                            .keys())
                    .isEqualTo(source.keys());
        });
    }

    private static DifferenceKind compare(String source, String target) {
        return source.equals(target) ? DifferenceKind.EQUAL : DifferenceKind.DIFFERENT;
    }

    @Test
    void damagedFile_isEditedOrRefusedButNeverCrashesTheEditor() {
        forEachFile((written, file) -> {
            for (int i = 0; i < 8; i++) {
                String text =
                        Splice.insert(file.text(), random.nextInt(file.text().length()), pick(PIECES));
                String key = pick(written.values).key();
                try {
                    Document damaged = file.withContent(Bytes.utf8(text));
                    assertThat(KeyOutline.of(damaged)).hasSameSizeAs(damaged.values());
                    assertThat(KeyEdits.apply(damaged, KeyEdit.set(key, "x")).values())
                            .contains("x");
                    KeyEdits.apply(damaged, KeyEdit.remove(key));
                } catch (AttuneException refused) {
                    assertThat(refused.code()).isNotEqualTo(ErrorCode.INTERNAL);
                } catch (RuntimeException e) {
                    throw new AssertionError(key + " in " + text, e);
                }
            }
        });
    }

    private void forEachFile(BiConsumer<RandomFile, Document> check) {
        for (Format format : Format.values())
            for (int i = 0; format.hasKeys() && i < TRIES; i++) {
                RandomFile written = new RandomFile(random, format);
                String text = written.text.toString();
                try {
                    check.accept(written, Document.read("file", format, Bytes.utf8(text)));
                } catch (RuntimeException | AssertionError e) {
                    throw new AssertionError("seed " + SEED + ", " + e + ", in\n" + text, e);
                }
            }
    }

    private <T> T pick(List<T> items) {
        return items.get(random.nextInt(items.size()));
    }
}
