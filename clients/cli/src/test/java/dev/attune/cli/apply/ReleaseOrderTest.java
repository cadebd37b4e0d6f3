package dev.attune.cli.apply;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.api.apply.DesiredFile;
import dev.attune.api.apply.FileDrift;
import dev.attune.model.config.Coordinate;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;
import org.junit.jupiter.api.Test;

final class ReleaseOrderTest {
    private static PlannedFile file(String name, String content, boolean deleted) {
        String path = "orders/default/" + name;
        return new PlannedFile(
                new Coordinate("prod", "orders", "default", name),
                new DesiredFile(
                        path,
                        path,
                        deleted ? null : Base64.getEncoder().encodeToString(content.getBytes(StandardCharsets.UTF_16)),
                        1L,
                        null),
                new FileDrift(path, deleted ? "DELETED" : "CHANGED", 1, false, "", content, null, null, null, null));
    }

    private static List<List<String>> group(List<PlannedFile> files) {
        return new ReleaseOrder(files)
                .group(files).stream()
                        .map(change ->
                                change.stream().map(each -> each.file().file()).toList())
                        .toList();
    }

    @Property(tries = 100, seed = "4711")
    void importedFile_isReleasedFirstAndDeletedLast(
            @ForAll @Size(min = 1, max = 150) List<@IntRange(min = 0, max = 149) Integer> imports,
            @ForAll long seed,
            @ForAll boolean deleted) {
        List<PlannedFile> files = new ArrayList<>();
        for (int i = 0; i < imports.size(); i++)
            files.add(file("f" + i, imports.get(i) < i ? "attune.import=f" + imports.get(i) : "", deleted));
        Collections.shuffle(files, new Random(seed));

        List<List<String>> changes = group(files);

        List<String> all = changes.stream().flatMap(List::stream).toList();
        assertThat(all).hasSameSizeAs(files).doesNotHaveDuplicates();
        assertThat(changes).hasSize(1);
        for (int i = 0; i < imports.size(); i++)
            if (imports.get(i) < i)
                assertThat(all.indexOf("f" + imports.get(i)) > all.indexOf("f" + i))
                        .isEqualTo(deleted);
    }

    @Test
    void schemasComeFirst_andPoliciesLast() {
        assertThat(group(List.of(
                        file("a.policy", "guardsFrom: b", false),
                        file("b.policy", "", false),
                        file("c.yaml", "", false),
                        file("d.schema.json", "", false))))
                .containsExactly(List.of("d.schema.json", "c.yaml", "b.policy", "a.policy"));
    }

    @Test
    void filesThatNeedEachOther_comeOnce() {
        assertThat(group(List.of(file("a", "attune.import=b", false), file("b", "attune.import=a", false))))
                .containsExactly(List.of("b", "a"));
    }
}
