package dev.attune.e2e.domain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.harness.process.ProcessResult;
import dev.attune.harness.rest.RestClient;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Sets, shows and removes the guards of the protection, on a node that has heard of one alert and has no Prometheus. */
final class ProtectionGuardsTest extends SharedNodeFixture {
    private RestClient rest() {
        return RestClient.of(node.cli().endpoints()).withToken(node.cli().token());
    }

    private void createOrders(String environment) throws Exception {
        put(environment + "/orders/a.yaml", "a: 1\n");
        sendAlert(environment, "orders", "resolved");
    }

    private void sendAlert(String environment, String application, String status) throws Exception {
        rest().call(
                        "POST",
                        "/api/v1/envs/" + environment + "/apps/" + application + "/alerts",
                        "{\"alerts\": [{\"status\": \"" + status + "\", \"labels\": {\"alertname\": \"Lag\"}}]}");
    }

    @Test
    void guard_isShown_outlastsOtherUpdates_andIsRemovedByItsName() throws Exception {
        createOrders("guarded");
        assertThat(ok("environment protect guarded --app orders --guard lag=alert:Lag"))
                .containsPattern("orders +lag=alert:Lag +the test and the bake time of every write");
        assertThat(ok("set guarded/orders/a.yaml a 2 --dry-run")).contains("guards of the protected environment: lag");

        ok("environment settings guarded --keep-days 3 --untested-key text");
        rest().call("PUT", "/api/v1/envs/guarded/settings", "{\"approvals\": 0}");
        sendAlert("guarded", "orders", "firing");
        assertThat(ok("environment rules guarded"))
                .containsPattern("guard lag=alert:Lag +not checked at present: the alert Lag is firing");

        assertThat(exits(2, "environment protect guarded --app orders --remove-guard lg"))
                .contains("lg is not set");
        assertThat(exits(2, "environment protect guarded --remove-guard lag")).contains("with its --app");
        ok("environment protect guarded --app orders --remove-guard lag");
        assertThat(ok("environment rules guarded")).doesNotContain("Lag");
    }

    @Test
    void guard_followsARename_andEndsWithAnErasure() throws Exception {
        createOrders("moving");
        ok("environment protect moving --app orders --guard lag=alert:Lag");

        ok("application rename moving/orders shop");
        ok("application erase moving/orders --yes");

        assertThat(ok("environment rules moving"))
                .containsOnlyOnce("lag=alert:Lag")
                .containsPattern("shop .* not checked at present: Alertmanager has never sent");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            orders | g=alert:Lg                               | nearest names: Lag
            ordrs  | g=alert:Lag                              | has never sent the alert Lag for refused/ordrs
            orders | g=promql:lag>30                          | no Prometheus is configured
            orders | g=promql:lag{a="<"}                      | would always fire
            orders | g=promql:max(lag{pod=~"$group"});limit=1 | compares groups
            orders | g=promql:lag;limit=many                  | expected: NAME=alert:ALERT
            orders | g=promql:lag;limit=1;worse=left          | expected: up or down
            orders | g=alert:Lag;limit=1                      | malformed
            orders | g=alert:Lag;info                         | expected: NAME=alert:ALERT
            orders | new-errors                               | expected: NAME=alert:ALERT
            """)
    void guardThatCannotWork_isRefused(String application, String guard, String reason) throws Exception {
        createOrders("refused");

        ProcessResult result =
                node.cli().run("", "environment", "protect", "refused", "--app", application, "--guard", guard);

        assertThat(result.code()).isNotZero();
        assertThat(result.text()).contains(reason);
        assertThat(ok("environment rules refused")).doesNotContain("guard", "protection");
    }
}
