package dev.attune.cli.migration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class SourceFilesTest {
    @TempDir
    Path folder = Path.of("");

    @Test
    void zipOfAMac_losesWhatTheSystemAdded() throws Exception {
        Path zip = Sources.zip(
                folder,
                Map.of(
                        "orders/default/app.yaml", "a: 1",
                        "__MACOSX/orders/default/._app.yaml", "\0",
                        "orders/default/._app.yaml", "\0",
                        "orders/.DS_Store", "\0"));

        ImportedEnvironment imported = SourceSystem.ATTUNE.read(ImportOptions.of("prod"), zip);

        assertThat(Sources.texts(imported)).isEqualTo(Map.of("orders/default/app.yaml", "a: 1"));
        assertThat(Sources.skipped(imported))
                .containsOnlyKeys(
                        "__MACOSX/orders/default/._app.yaml", "orders/default/._app.yaml", "orders/.DS_Store");
    }

    @Test
    void zipWithBackslashesAndEmptyFolders_isReadAlike() throws Exception {
        Path zip = Sources.zip(folder, Map.of("orders\\default\\app.yaml", "a: 1", "orders/eu/", ""));

        assertThat(Sources.texts(SourceSystem.ATTUNE.read(ImportOptions.of("prod"), zip)))
                .isEqualTo(Map.of("orders/default/app.yaml", "a: 1"));
    }

    @Test
    void zipWithNamesInGbk_isRead_andANameThatIsNotAllowedIsTold() throws Exception {
        Path zip = Sources.zip(
                folder,
                Map.of("导出/orders/default/app.yaml", "a: 1", "导出/订单/default/app.yaml", "a: 2"),
                Charset.forName("GBK"));

        assertThatThrownBy(() -> SourceSystem.ATTUNE.read(ImportOptions.of("prod"), zip))
                .hasMessageContaining("in.zip")
                .hasMessageContaining("导出/订单/default/app.yaml")
                .hasMessageContaining("--rename");
        ImportOptions renamed = new ImportOptions("prod", null, Set.of(), Set.of(), Map.of("订单", "sales"), List.of());
        assertThat(Sources.texts(SourceSystem.ATTUNE.read(renamed, zip)))
                .isEqualTo(Map.of("orders/default/app.yaml", "a: 1", "sales/default/app.yaml", "a: 2"));
    }

    @Test
    void fileThatGrows_isRefusedBeforeItFillsMemory() throws Exception {
        Path zip = Sources.zip(folder, Map.of("orders/eu/app.yaml", "x".repeat(3 << 20)));

        assertThatThrownBy(() -> SourceSystem.ATTUNE.read(ImportOptions.of("prod"), zip))
                .hasMessageContaining("too large");
    }

    @Test
    void linkOutOfAFolder_isNotFollowed() throws Exception {
        Path source = Sources.folder(folder.resolve("in"), Map.of("orders/default/app.yaml", "a: 1", ".git/x/y/z", ""));
        Path secret = Files.writeString(folder.resolve("secret"), "s");
        Files.createSymbolicLink(source.resolve("orders/default/link.yaml"), secret);

        ImportedEnvironment imported = SourceSystem.ATTUNE.read(ImportOptions.of("prod"), source);

        assertThat(Sources.texts(imported)).containsOnlyKeys("orders/default/app.yaml");
        assertThat(Sources.skipped(imported)).containsOnlyKeys("orders/default/link.yaml", ".git");
    }

    @Test
    void linkToAnotherFileOfTheApplication_isSkipped() throws Exception {
        Path source = Sources.folder(folder.resolve("in"), Map.of("available/a", "1", "enabled/b", "2"));
        Files.createSymbolicLink(source.resolve("enabled/a"), source.resolve("available/a"));

        ImportedEnvironment imported =
                SourceSystem.readApplication(ImportOptions.of("prod"), SourceFiles.read(source), "web");

        assertThat(Sources.texts(imported)).containsOnlyKeys("web/default/available/a", "web/default/enabled/b");
        assertThat(Sources.skipped(imported)).containsOnlyKeys("enabled/a");
    }

    @Test
    void whatIsNoZip_isRefusedWithItsName() throws Exception {
        Path text = Files.writeString(folder.resolve("notes.txt"), "hello");

        assertThatThrownBy(() -> SourceSystem.ATTUNE.read(ImportOptions.of("prod"), text))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("notes.txt");
        assertThatThrownBy(() -> SourceSystem.ATTUNE.read(ImportOptions.of("prod"), folder.resolve("none")))
                .hasMessageContaining("none");
    }

    @Test
    void exclude_leavesOutWhatMatches() throws Exception {
        Path zip = Sources.zip(folder, Map.of("orders/eu/app.yaml", "a: 1", "orders/eu/old.yaml", "a: 2"));
        ImportOptions options = new ImportOptions("prod", null, Set.of(), Set.of(), Map.of(), List.of("**/old.yaml"));

        ImportedEnvironment imported = SourceSystem.ATTUNE.read(options, zip);

        assertThat(Sources.texts(imported)).containsOnlyKeys("orders/eu/app.yaml");
        assertThat(Sources.skipped(imported)).containsOnlyKeys("orders/eu/old.yaml");
    }

    @Test
    void nestedFileOfAnApplicationWithoutADefaultOverlay_staysInThatApplication() {
        FolderLayout layout = new FolderLayout(Set.of("web/east/conf.d/s.conf", "web/east/old.conf"), null);
        assertThat(layout.split("web/east/conf.d/s.conf")).containsExactly("web", "east", "conf.d/s.conf");
    }
}
