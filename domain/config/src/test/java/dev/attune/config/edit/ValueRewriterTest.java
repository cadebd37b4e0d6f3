package dev.attune.config.edit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.attune.config.format.Document;
import dev.attune.model.Bytes;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BinaryOperator;
import org.junit.jupiter.api.Test;

final class ValueRewriterTest {

    @Test
    void anchor_isReplacedOnce_andEqualValuesSeparately() {
        AtomicInteger count = new AtomicInteger();

        assertThat(rewrite(
                        "a: &a x\r\nb: *a\r\nc: x\r\n---\r\nd: !!int 1\r\n",
                        (key, value) -> "v" + count.incrementAndGet()))
                .isEqualTo("a: &a v1\r\nb: *a\r\nc: v2\r\n---\r\nd: v3\r\n");
    }

    @Test
    void valueBehindManyMerges_isOverriddenInItsOwnMap() {
        String yaml = "e: &e {}\na: &a {p: x}\nb:\n  <<: [" + "*e, ".repeat(70) + "*a]\n";

        assertThat(rewrite(yaml, (key, value) -> "new")).isEqualTo(yaml.replace("x", "new"));
        assertThat(rewrite(yaml, (key, value) -> key.equals("b.p") ? "new" : value))
                .isEqualTo(yaml + "  p: new\n");
    }

    @Test
    void anchorThatIsAlsoAKey_isRefusedWithoutQuotingTheValue() {
        assertThatThrownBy(() -> rewrite("a: &a x\n*a : 1\n", (key, value) -> key.equals("a") ? "hunter2" : value))
                .isInstanceOf(NotEditableException.class)
                .hasMessageNotContaining("hunter2");
    }

    private static String rewrite(String yaml, BinaryOperator<String> change) {
        return KeyEdits.mapped(Document.read("a.yaml", Bytes.utf8(yaml)), change)
                .toUtf8();
    }
}
