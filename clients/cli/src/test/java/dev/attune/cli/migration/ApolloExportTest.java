package dev.attune.cli.migration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.attune.api.apply.DesiredSettings;
import dev.attune.cli.output.CliJson;
import dev.attune.config.format.Documents;
import dev.attune.model.Bytes;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.NotBlank;
import net.jqwik.api.constraints.Size;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ApolloExportTest {
    @TempDir
    Path folder = Path.of("");

    private static String item(int line, String key, String value, String comment) {
        return CliJson.line(CliJson.object()
                .put("key", key)
                .put("type", 0)
                .put("value", value)
                .put("comment", comment)
                .put("lineNum", line));
    }

    @Test
    void items_becomeTheTextThatTheyStandFor() throws Exception {
        String properties = "["
                + String.join(
                        ",",
                        item(4, "greeting", "欢迎", ""),
                        item(1, "", "", "# the pool"),
                        item(2, "pool.size", "12", "per node"),
                        item(3, "", "", ""))
                + "]";
        Path zip = Sources.zip(
                folder,
                Map.of(
                        "apollo/orders/app.metadata", "{}",
                        "apollo/orders/PRO/default.cluster.metadata", "{}",
                        "apollo/orders/PRO/orders+default+application.properties", properties,
                        "apollo/orders/PRO/orders+eu+limits.yaml",
                                "[" + item(1, "content", "limits:\n  daily: 5\n", "") + "]",
                        "apollo/orders/PRO/orders+default+empty.json", "[]"));

        ImportedEnvironment imported = SourceSystem.APOLLO.read(ImportOptions.of("prod"), zip);

        assertThat(Sources.texts(imported))
                .isEqualTo(Map.of(
                        "orders/default/application.properties",
                        "# the pool\n# per node\npool.size=12\n\ngreeting=欢迎\n",
                        "orders/eu/limits.yaml",
                        "limits:\n  daily: 5\n"));
        assertThat(Sources.skipped(imported)).containsOnlyKeys("apollo/orders/PRO/orders+default+empty.json");
    }

    @Test
    void itemsWithFewFields_areNeverTakenForTheText() throws Exception {
        Path zip = Sources.zip(
                folder,
                Map.of(
                        "PRO/orders+default+a.properties", "[{\"key\":\"a\",\"value\":\"1\"},{\"key\":\"b\"}]",
                        "PRO/orders+default+l.yaml", "[{\"key\":\"content\",\"value\":\"c: 2\"}]"));

        assertThat(Sources.texts(SourceSystem.APOLLO.read(ImportOptions.of("prod"), zip)))
                .isEqualTo(Map.of("orders/default/a.properties", "a=1\nb=\n", "orders/default/l.yaml", "c: 2"));
        assertThatThrownBy(() -> SourceSystem.ATTUNE.read(ImportOptions.of("prod"), zip))
                .hasMessageContaining("--from apollo");
    }

    @Test
    void textsOfOlderExports_stayAsTheyAre() throws Exception {
        Path zip = Sources.zip(folder, Map.of("PRO/orders+default+a.properties", "a=1", "PRO/orders+eu+l.json", "[1]"));

        assertThat(Sources.texts(SourceSystem.APOLLO.read(ImportOptions.of("prod"), zip)))
                .isEqualTo(Map.of("orders/default/a.properties", "a=1", "orders/eu/l.json", "[1]"));
    }

    @Test
    void severalEnvironments_areRefusedUntilOneIsChosen() throws Exception {
        Path zip = Sources.zip(
                folder,
                Map.of(
                        "apollo/orders/DEV/orders+default+a.properties", "a=dev",
                        "apollo/orders/PRO/orders+default+a.properties", "a=pro"));

        assertThatThrownBy(() -> SourceSystem.APOLLO.read(ImportOptions.of("prod"), zip))
                .hasMessageContaining("DEV, PRO")
                .hasMessageContaining("--source-env");
        ImportOptions pro = new ImportOptions("prod", "pro", Set.of(), Set.of(), Map.of(), List.of());
        ImportedEnvironment imported = SourceSystem.APOLLO.read(pro, zip);
        assertThat(Sources.texts(imported)).isEqualTo(Map.of("orders/default/a.properties", "a=pro"));
        assertThat(Sources.skipped(imported)).containsOnlyKeys("apollo/orders/DEV/orders+default+a.properties");
    }

    @Test
    void publicNamespace_isPublicAndImportedByWhoeverAddsToIt() throws Exception {
        Path zip = Sources.zip(
                folder,
                Map.of(
                        "base+team.db.appnamespace.metadata",
                        "{\"name\":\"team.db\",\"appId\":\"base\",\"format\":\"properties\",\"isPublic\":true}",
                        "base+application.appnamespace.metadata",
                        "{\"name\":\"application\",\"appId\":\"base\",\"format\":\"properties\",\"isPublic\":false}",
                        "apollo/base/PRO/base+default+team.db.properties",
                        "[" + item(1, "pool", "5", "") + "]",
                        "apollo/orders/PRO/orders+default+team.db.properties",
                        "[" + item(1, "pool", "9", "") + "]"));

        ImportedEnvironment imported = SourceSystem.APOLLO.read(ImportOptions.of("prod"), zip);

        assertThat(Sources.texts(imported))
                .isEqualTo(Map.of(
                        "base/default/team.db.properties", "pool=5\n",
                        "orders/default/team.db.properties", "attune.import=base/team.db.properties\npool=9\n"));
        assertThat(imported.settings())
                .isEqualTo(Map.of("base/team.db.properties", DesiredSettings.UNCHANGED.asPublic()));
    }

    @Property(tries = 300, seed = "4711")
    void anyItem_keepsItsKeyAndValue(
            @ForAll @NotBlank @Size(max = 20) String key,
            @ForAll @Size(max = 30) String value,
            @ForAll String comment) {
        byte[] text = ApolloItems.text(
                "p", "a.properties", ("[" + item(1, key, value, comment) + "]").getBytes(StandardCharsets.UTF_8));

        // What no text can hold, half a pair of surrogates, became a question mark on the way to it.
        String wanted = new String(value.getBytes(StandardCharsets.UTF_8), StandardCharsets.UTF_8);
        String name = new String(key.getBytes(StandardCharsets.UTF_8), StandardCharsets.UTF_8);
        assertThat(text).isNotNull();
        assertThat(Documents.keys("a.properties", Bytes.wrap(Objects.requireNonNull(text))))
                .isEqualTo(Map.of(name, wanted));
    }
}
