package dev.attune.e2e.domain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.attune.client.AttuneClient;
import dev.attune.client.config.Config;
import dev.attune.e2e.cluster.InProcessCli;
import dev.attune.model.config.InstanceSpec;
import java.nio.file.Files;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** A write names the overlays and canary rules that it misses, and can include the overlays. */
final class OverlayWritesTest extends VotingFixture {
    private String overlay(String name) {
        return environment + "/orders/" + name + "/app.properties";
    }

    private Config connectTo(String id, String dataCenter, Map<String, String> labels) {
        AttuneClient client = AttuneClient.builder()
                .endpoints(node.cli().endpoints())
                .token(node.cli().token())
                .snapshotDirectory(null)
                .build();
        clients.add(client);
        Config config = client.config(new InstanceSpec(id, environment, "orders", "default", dataCenter, "", labels));
        await().forever().until(() -> ok("instances " + environment + "/orders").contains(id));
        return config;
    }

    @Test
    void write_namesTheVersionsThatItMisses_withTheirInstances() throws Exception {
        put(overlay("east"), "size=6\n");
        put(overlay("east-2"), "size=2\n");
        write("trial.properties", "size=7\n");
        assertThat(ok("canary set " + file + " trial -f trial.properties --label ring=one"))
                .doesNotContain("Overlay");
        connectTo("plain-1", "", Map.of());
        connectTo("canary-1", "", Map.of("ring", "one"));
        connectTo("eastern-1", "east", Map.of("ring", "one"));
        String east = "Overlay east of orders/app.properties does not get the change of size. It serves eastern-1.";
        String trial =
                "Canary rule trial of orders/app.properties does not get the change of size. It serves canary-1.";

        assertThat(ok("set " + file + " size 2"))
                .contains(east, trial, "use --all-overlays", "1 of 1 instances")
                .doesNotContain("east-2", "of 2 instances");
        assertThat(ok("rollback " + file + " 2"))
                .contains(east, trial, "east-2")
                .doesNotContain("--all-overlays");
        assertThat(ok("release " + environment + " --set orders/app.properties:size=3 --wait"))
                .contains(east, trial);
        write("source/app.properties", "size=4\n");
        assertThat(ok("apply " + environment + "/orders source")).contains(east, trial);

        String effective = "application effective " + environment + "/orders --instance ";
        assertThat(ok(effective + "eastern-1")).containsPattern("size +6");
        assertThat(ok(effective + "canary-1")).containsPattern("size +7");
        assertThat(ok(effective + "gone")).containsPattern("size +4").contains("gone is not connected");
    }

    @Test
    void canaryRuleOfAnotherKey_isNotNamed() throws Exception {
        write("other.properties", "size=1\ncolor=red\n");
        ok("canary set " + file + " trial -f other.properties --percent 10");
        assertThat(ok("set " + file + " size 2")).doesNotContain("Canary rule");
        assertThat(ok("release " + environment + " --set orders/app.properties:size=3 --wait"))
                .doesNotContain("Canary rule");
    }

    @Test
    void allOverlays_isOneWrite_onWhichTheirInstancesVote() {
        put(overlay("east"), "size=6\nzone=east\n");
        connectTo("eastern-1", "east", Map.of()).participate(new Pool());

        assertThat(exits(1, "set " + file + " size many --all-overlays")).contains("size must be a number");
        assertThat(ok("get " + file)).isEqualTo("size=1\n");

        assertThat(ok("set " + file + " size 2 --all-overlays --emergency -m outage"))
                .doesNotContain("warning");
        assertThat(ok("get " + overlay("east"))).isEqualTo("size=2\nzone=east\n");

        ok("set " + file + " size 3");
        assertThat(ok("set " + file + " size 3"))
                .as("the default file has the value already")
                .contains("Overlay east");
        assertThat(ok("set " + file + " size 3 --all-overlays")).contains("1 of 1");
        assertThat(ok("get " + overlay("east") + " size")).isEqualTo("3\n");
        assertThat(exits(2, "set " + overlay("east") + " size 4 --all-overlays"))
                .contains("the default file");
    }

    @Test
    void rotatedSecret_isEncryptedInEveryOverlay_andRemovedWhereItExists() {
        putHidingKeys(overlay("east"), "password=plain\n");
        put(file, "password={secret}one\n");

        assertThat(ok("set " + file + " password hunter2 --all-overlays")).doesNotContain("Overlay");
        assertThat(ok("get " + overlay("east"))).doesNotContain("hunter2");
        assertThat(ok("get " + overlay("east") + " password --reveal")).isEqualTo("hunter2\n");

        ok("set " + file + " password hunter3 --all-overlays --submit");
        ok("change release " + environment + " "
                + changes(environment, "APPROVED").get(0));
        assertThat(ok("get " + overlay("east") + " password --reveal")).isEqualTo("hunter3\n");

        putHidingKeys(overlay("west"), "size=1\n");
        ok("unset " + file + " password --all-overlays");
        assertThat(ok("get " + overlay("east"))).doesNotContain("password");
    }

    @Test
    void allOverlays_needsThePermissionForEach() throws Exception {
        put(overlay("east"), "size=6\n");
        ok("token create narrow --to narrow.token --grant " + environment + "/orders/default/*:read,edit,release");
        InProcessCli narrow = new InProcessCli(
                directory,
                node.cli().endpoints(),
                Files.readString(directory.resolve("narrow.token")).strip());
        ok(narrow, "set " + file + " size 2");

        assertThat(narrow.run("", "set", file, "size", "3", "--all-overlays").code())
                .isNotZero();
        assertThat(ok("get " + file) + ok("get " + overlay("east"))).isEqualTo("size=2\nsize=6\n");
    }
}
