package dev.attune.facades.openfeature;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.management.ThreadMXBean;
import dev.attune.http.memory.MemoryPool;
import dev.attune.model.Bytes;
import dev.attune.model.config.ConfigUpdate;
import dev.attune.model.config.FileContent;
import dev.attune.model.flags.Bucketing;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class FlagCacheTest {
    private final MemoryPool share = new MemoryPool("files", () -> 1_000_000);
    private final FlagCache cache = new FlagCache(Bucketing.CURRENT, share);

    @Test
    void watchedFiles_areCountedOnceAndRefusedBeyondTheShare() {
        FlagCache.Parsed first = cache.parse(createFile(40_000));
        FlagCache.Parsed other = cache.parse(createFile(40_001));
        cache.retain(first, null);
        cache.retain(cache.parse(createFile(40_000)), null);
        assertThat(share.used()).isEqualTo(first.bytes());
        assertThatThrownBy(() -> cache.retain(other, null)).hasMessageContaining("memory for files");

        cache.retain(other, first);
        cache.retain(other, first);
        assertThat(share.used()).as("after both watches got a new release").isEqualTo(other.bytes());

        cache.release(other);
        cache.release(other);
        assertThat(share.used()).isZero();
    }

    @Test
    void fileAboveTheShare_isRefused() {
        assertThatThrownBy(() -> cache.parse(createFile(70_000))).hasMessageContainingAll("62500", "ATTUNE_HEAP");
    }

    @Test
    void metadataThatMultipliesBeyondTheHeap_isRefused() {
        String entries = IntStream.range(0, 20_000)
                .mapToObj(i -> "\"k" + i + "\": 1")
                .collect(Collectors.joining(",", "{", "}"));

        assertThatThrownBy(() ->
                        FlagSet.parse("{\"metadata\": " + entries + ", \"flags\": " + entries + "}", Bucketing.CURRENT))
                .hasMessageContaining("copied into each flag");
    }

    @Test
    void deeplyNestedRules_areCountedByTheirNodes() {
        String rule = "{\"!\":".repeat(50) + "{\"$ref\":\"r\"}" + "}".repeat(50);
        String text = "{\"$evaluators\":{\"r\":{}},\"flags\":{\"f\":{\"targeting\":" + rule + "}}}";

        assertThat(cache.parse(createFile(text)).bytes()).isGreaterThan(45L * text.length());
        assertThatThrownBy(() -> cache.parse(createFile("[" + (rule + ",").repeat(150) + "1]")))
                .hasMessageContaining("ATTUNE_HEAP");
    }

    @Test
    void selection_doesNotCopyTheFlags() {
        FlagSet flags = FlagSet.parse(
                IntStream.range(0, 10_000)
                        .mapToObj(i -> "\"f" + i + "\": {}")
                        .collect(Collectors.joining(
                                ",", "{\"flags\": {\"other\": {\"metadata\": {\"flagSetId\": \"x\"}},", "}}")),
                Bucketing.CURRENT);
        ThreadMXBean threads = ManagementFactory.getPlatformMXBean(ThreadMXBean.class);
        assertThat(flags.select(Set.of("x")).names()).containsExactly("other");

        long before = threads.getCurrentThreadAllocatedBytes();
        FlagSet selection = flags.select(Set.of(""));

        assertThat(threads.getCurrentThreadAllocatedBytes() - before).isLessThan(100_000);
        assertThat(selection.names()).hasSize(10_000);
    }

    private static ConfigUpdate createFile(int padding) {
        return createFile("{\"flags\": {}}" + " ".repeat(padding));
    }

    private static ConfigUpdate createFile(String content) {
        Bytes text = Bytes.utf8(content);
        return new ConfigUpdate(
                1,
                true,
                List.of(new FileContent("flags.json", "default", 1, 1, "0".repeat(64), text, null)),
                List.of());
    }
}
