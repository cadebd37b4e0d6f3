package dev.attune.cli.migration;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class StarterAdvisorTest {
    private static final String TAKES = ": the starter's import attune: takes ";

    @TempDir
    Path folder;

    private List<String> readNotes(SourceSystem system, Map<String, String> files) throws IOException {
        return system.read(ImportOptions.of("prod"), Sources.zip(folder, files)).notes();
    }

    @Test
    void overlappingNamespaces_areNamedWithTheReversedImport() throws IOException {
        assertThat(readNotes(
                        SourceSystem.APOLLO,
                        Map.of(
                                "demo+default+application.properties", "timeout=1\nretries=2\n",
                                "demo+default+TEAM.rpc.properties", "batch=3\n",
                                "demo+default+application.yaml", "batch: 4\n",
                                "infra+default+TEAM.rpc.properties", "timeout=2\nbatch=4\nretries=2\n",
                                "infra+TEAM.rpc.appnamespace.metadata",
                                        "{\"name\": \"TEAM.rpc\", \"appId\": \"infra\", \"isPublic\": true}")))
                .containsExactly(
                        "demo" + TAKES + "timeout from TEAM.rpc.properties instead of application.properties",
                        "demo" + TAKES + "batch from TEAM.rpc.properties instead of application.yaml",
                        "demo: to keep the values of a client with the namespaces application,TEAM.rpc,application.yaml, list them in reverse: "
                                + "spring.config.import=attune:application.yaml,attune:TEAM.rpc.properties,attune:application.properties",
                        "infra/TEAM.rpc.properties: with the starter, applications that have no such file get this public namespace"
                                + " only if they import attune:infra/TEAM.rpc.properties");
    }

    @Test
    void spellingsListsOverlaysAndProfileNames_areCompared() throws IOException {
        assertThat(String.join(
                        "\n",
                        readNotes(
                                SourceSystem.APOLLO,
                                Map.of(
                                        "demo+default+application.properties",
                                                "\uFEFFmax-size=hunter2\r\nhosts[0]=a\r\n",
                                        "demo+east+api.yml", "maxSize: 2\nhosts: [a, b]\n",
                                        "demo+default+application-db.properties", "url=u\n"))))
                .contains(
                        "hosts, max-size from api.yml",
                        "application-db.properties for the file of a profile",
                        "omits its url",
                        "=attune:application-db.properties,optional:attune:api.yml,attune:application.properties")
                .doesNotContain("hunter2");
    }

    @Test
    void servicesOfOneGroup_getTheirOwnImport() throws IOException {
        assertThat(readNotes(
                        SourceSystem.NACOS,
                        Map.of(
                                "G/application-dev.yml", "level: info\n",
                                "G/billing-dev.yml", "port: 1\n",
                                "G/orders-dev.yml", "port: 2\nlevel: debug\n")))
                .hasSize(2)
                .startsWith("G/orders" + TAKES
                        + "level from application-dev.yml, and port from billing-dev.yml. To keep the values, use "
                        + "spring.config.import=attune:G/application-dev.yml,attune:G/orders-dev.yml");
    }

    @Test
    void sharedFileOfAProfile_isNamedWhereNoImportHelps() throws IOException {
        assertThat(String.join(
                        "\n",
                        readNotes(
                                SourceSystem.NACOS,
                                Map.of(
                                        "G/common.yml",
                                        "a: 1\n",
                                        "G/common-dev.yml",
                                        "size: 1\n",
                                        "G/orders.yml",
                                        "size: 2\n"))))
                .contains(
                        "=attune:G/common.yml,attune:G/orders.yml", "even that import takes size from common-dev.yml");
    }

    @Test
    void filesThatKeepTheirValues_getNoNote() throws IOException {
        assertThat(readNotes(
                        SourceSystem.APOLLO,
                        Map.of(
                                "a+default+application.properties",
                                "x=1\n",
                                "a+east+application.properties",
                                "x=1\ny=2\n",
                                "a+default+db.yml",
                                "x: 1\n",
                                "a+default+broken.yml",
                                "x: [",
                                "b+default+db.yml",
                                "x: 2\n")))
                .isEmpty();
        assertThat(readNotes(
                        SourceSystem.NACOS,
                        Map.of(
                                "G/orders.yml",
                                "x: 1\n",
                                "G/orders-dev.yml",
                                "x: 2\n",
                                "G/shared.yml",
                                "x: 3\n",
                                "H/billing.yml",
                                "x: 4\n")))
                .isEmpty();
    }

    @Test
    void overlapOfSharedDataIds_isNamed() throws IOException {
        assertThat(readNotes(SourceSystem.NACOS, Map.of("G/common.yml", "a: 1\n", "G/shared-db.yml", "a: 2\n")))
                .contains("G" + TAKES + "a from common.yml instead of shared-db.yml");
    }

    @Test
    void valuesThatChangeWithoutAnOverlap_areNamed() throws IOException {
        assertThat(String.join(
                        "\n",
                        readNotes(
                                SourceSystem.NACOS,
                                Map.of(
                                        "G/common.yml",
                                        "plain: true\n",
                                        "G/common-dev.yml",
                                        "added: 1\n",
                                        "G/orders.yml",
                                        "a: 1\n"))))
                .contains("also loads common-dev.yml", "It sets added");
    }
}
