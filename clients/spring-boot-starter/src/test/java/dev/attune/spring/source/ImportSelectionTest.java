package dev.attune.spring.source;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.model.config.ProfileFiles;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class ImportSelectionTest {
    private static final ImportSelection ALL = new ImportSelection("orders", null, null);

    @Test
    void fileForAProfile_isToldByTheFileWithoutIt() {
        List<String> files = List.of("db.yaml", "db-blue.yaml", "db-prod-eu.yaml", "feature-flags.yaml");
        assertThat(ALL.of(files)).containsExactly("db.yaml", "feature-flags.yaml");
        assertThat(ALL.forProfile("blue").of(files)).containsExactly("db-blue.yaml");
        assertThat(ALL.forProfile("prod-eu").of(files)).containsExactly("db-prod-eu.yaml");
        assertThat(ProfileFiles.onlyWithProfile(files))
                .isEqualTo(Map.of("db-blue.yaml", "blue", "db-prod-eu.yaml", "prod-eu"));
    }

    @Test
    void profileThatTheApplicationsFileNames_countsForAllFiles() {
        List<String> files = List.of("application-blue.yaml", "mail-blue.yaml", "mail-green.yaml");
        assertThat(ALL.of(files)).containsExactly("mail-green.yaml");
        assertThat(ALL.forProfile("blue").of(files)).containsExactly("application-blue.yaml", "mail-blue.yaml");
    }

    @Test
    void filesOfOneName_areInSpringsOrder() {
        assertThat(ALL.of(List.of("a.json", "a.properties", "a.yaml", "a.yml", "b.properties")))
                .containsExactly("a.properties", "a.yml", "a.yaml", "a.json", "b.properties");
    }

    @Test
    void namedFile_isThatOneOnly() {
        ImportSelection one = new ImportSelection("orders", "db.yaml", null);
        assertThat(one.of(List.of("db.yaml", "db-blue.yaml"))).containsExactly("db.yaml");
        assertThat(one.forProfile("blue").of(List.of("db.yaml", "db-blue.yaml")))
                .containsExactly("db-blue.yaml");
    }
}
