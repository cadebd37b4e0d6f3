package dev.attune.e2e.domain;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("full")
final class FileImportTest extends SharedNodeFixture {
    @Test
    void toml_keepsItsTablesAndTypes() throws Exception {
        write("ports.toml", "title = \"Shop\"\n[db]\nport = 5432\n[cache]\nport = 6379\n");

        ok("file import import/toml/app.yaml ports.toml");

        assertThat(ok("get import/toml/app.yaml"))
                .isEqualTo("title: \"Shop\"\ndb:\n  port: 5432\ncache:\n  port: 6379\n");
    }

    @Test
    void listOfAnotherFormat_canBeAppendedTo() throws Exception {
        write("hosts.yml", "hosts: [a]\ndebug: false\n");
        ok("file import import/list/app.json hosts.yml");

        ok("set import/list/app.json hosts[+] b");

        assertThat(ok("get import/list/app.json").replaceAll("\\s", ""))
                .isEqualTo("{\"hosts\":[\"a\",\"b\"],\"debug\":false}");
    }

    @Test
    void unknownSuffix_needsAFormat() throws Exception {
        write("env.production", "export A=1\n");

        assertThat(exits(2, "file import import/suffix/app.yaml env.production"))
                .contains("--format");
        ok("file import import/suffix/app.yaml env.production --format dotenv");

        assertThat(ok("get import/suffix/app.yaml A").strip()).isEqualTo("1");
    }

    @Test
    void shellDefaults_keepTheirMeaning() throws Exception {
        write("defaults.env", "LEVEL=${SHOP_LEVEL:-info}\nWORKERS=${SHOP_WORKERS-4}\nHOST=${SHOP_HOST:-}\n");

        ok("file import import/defaults/app.properties defaults.env");

        assertThat(ok("application variables import/defaults --format dotenv"))
                .contains("LEVEL='info'", "WORKERS='4'", "HOST=''");
    }

    @Test
    void dryRun_masksSecrets() throws Exception {
        write("marked.env", "SLOGAN={secret}hunter2\nPORT=80\n");

        assertThat(ok("file import import/dry/app.yaml marked.env --dry-run"))
                .contains("PORT")
                .doesNotContain("hunter2");
    }

    @Test
    void dotenvThatExecCannotRead_isRefused() throws Exception {
        write("open.env", "A=1\nB=\"open\nC=3\n");
        write("hidden.env", "A=1\nB={secret}\"hunter2\" x\n");
        write("whole.env", "A=1\nmy hunter2=x\n");

        assertThat(exits(2, "put import/broken/.env -f open.env")).contains("line 2", "a quote that does not end");
        assertThat(exits(2, "file validate open.env")).contains("a quote that does not end");
        assertThat(exits(2, "put import/broken/.env -f hidden.env"))
                .contains("line 2")
                .doesNotContain("hunter2");
        assertThat(exits(2, "put import/broken/.env -f whole.env --secret"))
                .contains("line 2")
                .doesNotContain("hunter2");
        ok("put import/broken/.env.example -f open.env");
        ok("put import/broken/other.env -f open.env --format binary");
    }

    @Test
    void dotenvWhoseSecretsHideTheirQuotes_canBeEdited() {
        put("import/kept/.env", "A=\"{secret}a b\"\nKEY='{secret}one'\nSIZE=1\n");

        put("import/kept/.env", ok("get import/kept/.env").replace("SIZE=1", "SIZE=2"));

        assertThat(ok("application variables import/kept --reveal --format dotenv"))
                .contains("A='a b'", "KEY='one'", "SIZE='2'");
    }

    @Test
    void editOfProperties_usesEscapesOnlyInAnAsciiFile() {
        put("import/ascii/a.properties", "title=\\u5546\\u5e97\n");
        put("import/ascii/b.properties", "# 商店\nname=x\n");

        ok("set import/ascii/a.properties title=新店 größe=😀");
        ok("set import/ascii/b.properties name 新店");

        assertThat(ok("get import/ascii/a.properties"))
                .isEqualTo("title=\\u65B0\\u5E97\ngr\\u00F6\\u00DFe=\\uD83D\\uDE00\n");
        assertThat(ok("get import/ascii/a.properties title").strip()).isEqualTo("新店");
        assertThat(ok("get import/ascii/b.properties")).contains("name=新店");
    }
}
