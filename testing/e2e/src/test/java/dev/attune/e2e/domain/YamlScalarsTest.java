package dev.attune.e2e.domain;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Test;

/** Unquoted YAML values, through the commands. */
final class YamlScalarsTest extends SharedNodeFixture {
    @Test
    void conversion_releasesSpringsValuesOnce_andKeepsSecrets() {
        put("convert/a/app.yaml", "fake: no # laptops\ncountry: 'NO'\nrate: 0.50\nword: '{secret}on'\n");

        assertThat(ok("edit convert/a/default/app.yaml --convert-scalars")).contains("as release 2");

        assertThat(ok("get convert/a/app.yaml")).contains("fake: false # laptops\ncountry: 'NO'\nrate: 0.5\n");
        assertThat(ok("get convert/a/app.yaml word --reveal")).isEqualToIgnoringNewLines("on");
        assertThat(ok("edit convert/a/app.yaml --convert-scalars")).contains("no changes");
    }

    @Test
    void passwordWithALeadingZero_isNamedButNotShown() throws IOException {
        write("first.yaml", "db:\n  password: 012345\n");
        write("second.yaml", "db:\n  password: 054321\n");
        write("git/a/default/app.yaml", "country: NO\n");

        assertThat(ok("put zero/a/app.yaml -f " + directory.resolve("first.yaml")))
                .contains("YAML reads db.password in a/app.yaml as an octal number")
                .doesNotContain("12345", "5349");
        assertThat(ok("put zero/a/app.yaml -f " + directory.resolve("second.yaml")))
                .contains("YAML reads db.password")
                .doesNotContain("54321");
        assertThat(ok("apply norway " + directory.resolve("git") + " --dry-run"))
                .contains("YAML reads country");
    }
}
