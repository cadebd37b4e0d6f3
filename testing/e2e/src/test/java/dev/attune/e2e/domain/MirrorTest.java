package dev.attune.e2e.domain;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.cli.migration.ImportOptions;
import dev.attune.cli.migration.SourceSystem;
import dev.attune.cli.mirror.NacosServer;
import dev.attune.e2e.domain.NacosStandIn.Row;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("full")
final class MirrorTest extends SharedNodeFixture {
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void nacos_dataIdsKeepTheirNames_andAnInvalidOneStopsNoOther(boolean v3) throws Exception {
        try (NacosStandIn nacos = new NacosStandIn(v3)) {
            String environment = v3 ? "v3" : "v1";
            String mirror =
                    "apply " + environment + " " + nacos.start() + "/nacos --from nacos --source-env a_b --prune";
            nacos.rows.addAll(List.of(
                    new Row("a_b", "broken.yaml", "yaml", "a: 1\n b: [x"),
                    new Row("a_b", "../订单", "text", "x"),
                    new Row("a_b", "orders", "yaml", "pool:\n  size: 1\n"),
                    new Row("a_b", "orders.yaml", "yaml", "a: 2\n"),
                    new Row("a_b", "notes", "text", "C:\\users"),
                    new Row("a_b", "seata.conf", "properties", "mode=db"),
                    new Row("a-b", "foreign", "text", "x")));

            assertThat(watchOneRound(mirror)).containsOnlyOnce("broken.yaml").contains("订单");
            assertThat(ok("list " + environment + "/G")).doesNotContain("foreign");
            assertThat(ok("application effective " + environment + "/G")).contains("pool.size", "mode");
            assertThat(ok("get " + environment + "/G/notes")).isEqualTo("C:\\users");
            assertThat(exits(10, mirror + " --verify")).contains("broken.yaml: missing in Attune");

            nacos.rows.subList(0, 2).clear();
            assertThat(watchOneRound(mirror)).doesNotContain("/G/", "not mirrored");
            assertThat(ok(mirror + " --verify")).contains("Compared 4 responses");
            put(environment + "/G/orders.yaml", "a: 3\n");
            assertThat(exits(10, mirror + " --verify")).contains("orders.yaml: the content differs");

            nacos.rows.add(new Row("a_b", "ref.properties", "properties", "u=${orders.yaml#a}"));
            ok(mirror);
            assertThat(exits(10, mirror + " --verify")).contains("ref.properties: Attune replaces");

            nacos.rows.removeIf(row -> row.dataId().equals("notes"));
            assertThat(ok(mirror)).contains("deleted " + environment + "/G/notes");

            nacos.rows.add(new Row("a_b", "twice.yaml", "yaml", "a: 1\na: 2\n"));
            assertThat(exits(2, mirror)).contains("--format text", "attune file settings");
            ok("file settings " + environment + "/G/twice.yaml --format text");
            ok(mirror);
            assertThat(ok("get " + environment + "/G/twice.yaml")).isEqualTo("a: 1\na: 2\n");
        }
    }

    @Test
    void emptiedFileOfAServer_isNoAccident() throws Exception {
        put("emptied/G/orders.yaml", "a: 1\n");
        try (NacosStandIn nacos = new NacosStandIn(false)) {
            nacos.rows.add(new Row("", "orders.yaml", "yaml", "\n"));

            var result = node.cli().run("", "apply", "emptied", nacos.start(), "--from", "nacos");

            assertThat(result.code()).as(result.text()).isZero();
            assertThat(ok("get emptied/G/orders.yaml")).isBlank();
        }
    }

    @Test
    void apply_takesAllFilesOfAServerOrNone() throws Exception {
        try (NacosStandIn nacos = new NacosStandIn(false)) {
            String apply = "apply whole " + nacos.start() + " --from nacos --source-env a_b";
            nacos.rows.addAll(List.of(
                    new Row("a_b", "../订单", "text", "x"),
                    new Row("a_b", "old.yaml", "yaml", "a: 1\n"),
                    new Row("a_b", "orders.yaml", "yaml", "a: 2\n")));
            assertThat(exits(2, apply)).contains("nothing was applied", "订单");
            exits(3, "get whole/G/orders.yaml");

            nacos.rows.remove(0);
            ok(apply);
            assertThat(ok(apply + " --verify")).contains("Compared 2 responses");

            nacos.rows.remove(0);
            assertThat(ok(apply + " --prune")).contains("deleted whole/G/old.yaml");
        }
    }

    @Test
    void nacos_aFileIsDeletedOnlyWhenThatFileIsGone() throws Exception {
        String mirror;
        try (NacosStandIn nacos = new NacosStandIn(false)) {
            ok("environment create paged");
            mirror = "apply paged " + nacos.start() + " --from nacos --prune";
            assertThat(exits(2, mirror + " --verify")).contains("nothing was compared");
            for (int i = 0; i < 105; i++) nacos.rows.add(new Row("", "f" + i + ".txt", "text", "x"));
            ok(mirror);

            nacos.afterPage = () -> nacos.rows.removeIf(row -> row.dataId().matches("f[01].txt"));
            assertThat(exits(1, mirror)).contains("incomplete");
            ok("file delete paged/G/f0.txt");
            nacos.unlisted = "f7.txt";

            assertThat(ok(mirror)).contains("1 deleted", "deleted paged/G/f1.txt", "f7.txt is kept");

            nacos.rows.removeIf(row -> row.dataId().equals("f8.txt"));
            nacos.notFound = "<html>This page does not exist.</html>";
            assertThat(ok(mirror)).contains("f8.txt is kept");
        }
        assertThat(exits(1, mirror))
                .contains("http://127.0.0.1:", "cannot be read")
                .doesNotContain("null", "Exception");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void nacos_eachRoundLogsIn_andReadsOnlyChangedContents(boolean v3) throws Exception {
        try (NacosStandIn nacos = new NacosStandIn(v3)) {
            String address = nacos.start();
            nacos.credential = "ada:p:&+ %w";
            nacos.rows.addAll(List.of(new Row("", "a", "text", "1"), new Row("", "b", "text", "1")));
            String mirror = "apply login-" + v3 + " " + address + " --from nacos --prune";
            assertThat(exits(1, mirror)).contains("403");
            write("login", "ada:hunter2");
            assertThat(exits(1, mirror + " --credential-file login"))
                    .contains("/login", "403")
                    .doesNotContain("hunter2");
            write("login", nacos.credential + "\r\n");
            ok(mirror + " --credential-file login");

            NacosServer source = new NacosServer(address, "", nacos.credential);
            source.read();
            nacos.expireToken();
            nacos.requested.clear();
            nacos.rows.set(1, new Row("", "b", "text", "2"));
            assertThat(SourceSystem.NACOS
                            .read(ImportOptions.of("prod"), source.read())
                            .files()
                            .values())
                    .map(content -> new String(content, UTF_8))
                    .containsExactlyInAnyOrder("1", "2");
            assertThat(nacos.requested).isEqualTo(v3 ? List.of("b") : List.of());
        }
    }

    @Test
    void apollo_privateNamespace_doesNotImportThePublicOneOfItsName() throws Exception {
        try (ApolloStandIn apollo = new ApolloStandIn()) {
            String mirror = "apply same " + apollo.start() + " --from apollo --prune --public-owner db=infra";
            apollo.privateIn = "legacy";
            apollo.releases.put("infra/default/db", Map.of("host", "db.internal"));
            apollo.releases.put("legacy/default/db", Map.of("pool", "1"));

            assertThat(ok(mirror)).contains("a private namespace with the name of a public namespace of infra");

            assertThat(ok("get same/legacy/db.properties")).isEqualTo("pool=1\n");
            assertThat(exits(10, mirror + " --verify"))
                    .contains("legacy/default/db.properties: keys differ: host")
                    .doesNotContain("orders/");
        }
    }

    @Test
    void apollo_applicationsGetWhatApolloGaveThem() throws Exception {
        try (ApolloStandIn apollo = new ApolloStandIn()) {
            String address = apollo.start();
            String mirror = "apply apollo " + address + " --from apollo --prune";
            apollo.releases.putAll(Map.of(
                    "orders/default/application",
                    Map.of("size", "8", "twice", "${size}", "odd key", " a\\b\n中 ", "home", "${HOME_DIR:/tmp}"),
                    "infra/default/db",
                    Map.of("host", "db.internal", "pool", "10"),
                    "orders/default/db",
                    Map.of("pool", "50")));
            apollo.requestsUntilLimit.set(5);

            assertThat(exits(2, mirror)).contains("infra, legacy, orders", "--public-owner db=APP");
            mirror += " --public-owner db=infra";
            ok(mirror);

            assertThat(ok("application variables apollo/orders --overlay east --format dotenv"))
                    .contains("SIZE='8'", "HOST='db.internal'", "POOL='50'");
            assertThat(ok("list apollo")).doesNotContain("billing");
            ok(mirror + " --verify");
            assertThat(exits(10, mirror + " --verify --config-service " + address))
                    .contains("fromConfigService");
            ok("set apollo/infra/db.properties pool 11");
            assertThat(exits(10, mirror + " --verify"))
                    .contains("billing/east/db.properties: keys differ: pool")
                    .doesNotContain("orders/");
            assertThat(ok(mirror)).contains("Keeps the manual edit of pool");
            ok(mirror + " --self-heal");

            apollo.downFor = "infra";
            apollo.releases.remove("orders/default/db");
            assertThat(exits(1, mirror)).contains("does not list environment PRO for app infra");
            apollo.downFor = "";
            apollo.behindBrokenProxy = true;
            assertThat(exits(1, mirror)).contains("releases/latest responded with 404");
            apollo.behindBrokenProxy = false;
            assertThat(ok(mirror)).contains("1 deleted", "deleted apollo/orders/db.properties");
            ok(mirror + " --verify");
        }
    }
}
