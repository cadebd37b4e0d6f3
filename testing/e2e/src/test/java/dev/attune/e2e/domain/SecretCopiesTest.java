package dev.attune.e2e.domain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.e2e.cluster.InProcessCli;
import java.nio.file.Files;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The places in which a password stays after it was changed or purged. */
final class SecretCopiesTest extends SharedNodeFixture {
    private static final String REFERENCE = "pw=${db/db.properties#password}\n";

    @Test
    void apply_warnsOfAStaleReferenceUntilItIsReleasedAgain() throws Exception {
        share("stale", "{secret}first");
        write("cart/a.properties", REFERENCE);
        ok("apply stale/cart cart");
        ok("set stale/db/db.properties other 1");
        assertThat(ok("apply stale/cart cart")).doesNotContain("warning");

        ok("set stale/db/db.properties password second");

        assertThat(ok("apply stale/cart cart --check")).contains("keeps an old value of db/db.properties#password");
        assertThat(ok("apply stale/cart cart --dry-run -o json")).contains("reference-stale");
        ok("put stale/cart/a.properties -f cart/a.properties");
        assertThat(ok("apply stale/cart cart")).doesNotContain("warning");
        assertThat(ok("application effective stale/cart --reveal")).contains("second");
        ok("unset stale/db/db.properties password");
        assertThat(ok("apply stale/cart cart")).contains("keeps an old value");
    }

    @Test
    void everyRotation_namesEveryStaleFile() {
        share("many", "{secret}first");
        List<String> files = IntStream.range(0, 20)
                .mapToObj(i -> "many/app" + i + "/default/a.properties")
                .toList();
        files.forEach(each -> put(each, REFERENCE));

        assertThat(ok("set many/db/db.properties password second")).contains(files);
        put(files.get(0), REFERENCE);
        assertThat(ok("set many/db/db.properties password third")).contains(files);
    }

    @Test
    void purge_namesCopiesAndReferencesThatTheCallerMayRead() throws Exception {
        share("leak", "hunter2");
        put("leak/cart/a.properties", REFERENCE);
        putPlaintext("leak/db/east/db.properties", "password=another\n");
        ok("promote leak/db copy");
        put("copy/pay/a.properties", REFERENCE);
        ok("set leak/db/db.properties password --secret");
        ok("token create team --grant leak/db/*:read --to team");
        var team = new InProcessCli(
                directory,
                node.cli().endpoints(),
                Files.readString(directory.resolve("team")).strip());
        assertThat(team.refused("", "file", "purge", "leak/db/db.properties", "--exposed"))
                .contains("were not searched")
                .doesNotContain("cart", "copy/");

        assertThat(ok("file purge leak/db/db.properties --exposed"))
                .contains(
                        "purged releases [1]",
                        "[1] of leak/cart/default/a.properties have the value too, through a reference",
                        "[1] of copy/db/default/db.properties",
                        "[1] of copy/pay/default/a.properties")
                .doesNotContain("east", "hunter2");

        ok("set copy/db/db.properties password --secret");
        assertThat(ok("file purge copy/db/db.properties 1")).contains("copy/pay");
        for (String file : List.of("leak/cart/a.properties", "copy/pay/a.properties")) {
            put(file, REFERENCE);
            ok("file purge " + file + " 1");
        }
        assertThat(node.dump().values()).noneMatch(each -> each.contains("hunter2"));
    }

    @Test
    void purgeOfAKey_findsReplacedValuesAndDeletedFiles() {
        putPlaintext("named/mail/a.properties", "password=swordfish\n");
        assertThat(exits(1, "file purge named/mail/a.properties --key password"))
                .contains("Instances get password");
        put("named/mail/a.properties", "password=${SMTP_PASSWORD}\n");
        assertThat(ok("file purge named/mail/a.properties --exposed")).contains("placeholder of password");
        exits(3, "file purge named/mail/a.properties --key pasword");
        assertThat(ok("file purge named/mail/a.properties --key password")).contains("purged releases [1]");

        putPlaintext("named/mail/b.properties", "password=swordfish\n");
        ok("set named/mail/b.properties password --secret");
        putPlaintext("named/mail/c.properties", "url=smtp://ann:swordfish@mail\n");
        ok("application delete named/mail --with-files");
        assertThat(ok("file purge named/mail/b.properties --exposed")).contains("purged releases [1]", "c.properties");
        ok("file purge named/mail/c.properties --key url");
        assertThat(node.dump().values()).noneMatch(each -> each.contains("swordfish"));
    }

    @Test
    void purge_namesAndDeletesTheContentOfARejectedChange() {
        putPlaintext("closed/api/a.properties", "pw=open-sesame\n");
        put("closed/sync/a.properties", "size=1\n");
        String leaked = createRejected("pw=open-sesame");
        String harmless = createRejected("size=2");
        ok("set closed/api/a.properties pw --secret");

        assertThat(ok("file purge closed/api/a.properties --exposed"))
                .contains("Change " + leaked)
                .doesNotContain(harmless);
        assertThat(ok("file purge closed/sync/a.properties --key pw"))
                .contains("purged rejected changes [" + leaked + "]");

        assertThat(node.dump().values()).noneMatch(each -> each.contains("open-sesame"));
        assertThat(ok("change show closed " + harmless)).contains("size=2");
    }

    @Test
    void searchForSecretReads_saysWhatItCannotFind() {
        share("audited", "{secret}first");
        String search = "audit list --action secret.read --target audited/";

        assertThat(ok(search + "db/db.properties")).contains("--secret-reads on", "under the importing file");
        ok("audit settings --secret-reads on");
        assertThat(ok(search + "cart/a.properties")).doesNotContain("warning");
    }

    private String createRejected(String edit) {
        String id = ok("change create closed --plaintext --submit --set sync/a.properties:" + edit)
                .replaceFirst("(?s).*?([0-9a-f]{12}).*", "$1");
        ok("change close closed " + id);
        return id;
    }

    private void share(String environment, String password) {
        put(environment + "/db/db.properties", "# attune:plaintext password\npassword=" + password + "\n");
        ok("file settings " + environment + "/db/db.properties --public true");
    }
}
