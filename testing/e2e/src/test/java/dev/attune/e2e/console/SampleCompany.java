package dev.attune.e2e.console;

import dev.attune.client.AttuneClient;
import dev.attune.client.config.Config;
import dev.attune.client.config.ConfigChange;
import dev.attune.client.config.ConfigParticipant;
import dev.attune.harness.rest.RestClient;
import dev.attune.model.config.InstanceSpec;
import dev.attune.model.config.KeyStatus;
import dev.attune.model.signal.Measurement;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Fills a server with three environments of applications, and runs instances that report synthetic metrics. */
final class SampleCompany implements AutoCloseable {
    static final int METRIC_STEP_MILLIS = 500;

    private static final Map<String, List<String>> TEAMS = new TreeMap<>(Map.of(
            "team-orders", List.of("orders", "returns", "shipping", "tracking", "warehouse", "subscriptions"),
            "team-pay", List.of("payments", "ledger", "refunds", "risk", "tax", "wallet"),
            "team-shop", List.of("cart", "catalog", "inventory", "pricing", "reviews", "storefront"),
            "team-find", List.of("search", "ranking", "recommendations", "suggest", "sitemap", "trends"),
            "platform", List.of("edge-proxy", "scheduler", "sessions", "sms", "users", "webhooks")));

    private static final String ORDERS = "prod/apps/orders/files/application.yaml";

    private static final String CONTENT = """
            db:
              pool-size: 10 # Connections per instance
              password: "{secret}example" # Rotated monthly
            http:
              timeout: 3s # Calls to the ledger
              retries: 2 # 0 to 5
            server:
              port: 8080 # Read at startup
            logging:
              level: INFO # Log level
            legacy:
              batch-size: 500 # Batch size of the old exporter
            """;

    private static final String FLAGS = """
            {"flags": {
              "new-checkout": {"state": "ENABLED", "variants": {"on": true, "off": false}, "defaultVariant": "off", "targeting":
                {"if": [{"ends_with": [{"var": "email"}, "@example.org"]}, "on", {"fractional": [["on", 10], ["off", 90]]}]},
                "metadata": {"description": "Checkout on one page"}},
              "recommendations": {"state": "ENABLED", "variants": {"on": true, "off": false}, "defaultVariant": "on",
                "metadata": {"description": "Related products below the cart"}},
              "banner": {"state": "DISABLED", "variants": {"sale": "Sale", "none": ""}, "defaultVariant": "none"}}}
            """;

    private static final String POLICY = """
            kind: TuningPolicy
            metadata: {name: db-pool, app: payments}
            spec:
              mode: auto
              key: db.pool-size
              envelope: [4, 30]
              goal: {metric: 'last(pool_wait_seconds)', below: 0.05, gain: -0.015}
              limits: {tick: 5s}
            """;

    private final RestClient rest;
    private final AttuneClient client;
    private int addresses;
    private final Map<String, String> tokens = new HashMap<>();

    SampleCompany(String endpoint, String token) {
        rest = RestClient.of(endpoint).withToken(token);
        client = AttuneClient.builder()
                .endpoints(endpoint)
                .token(token)
                .snapshotDirectory(null)
                .signalInterval(Duration.ofMillis(METRIC_STEP_MILLIS))
                .build();
    }

    /** Creates the users, the files with some history, and the instances. */
    void populate() throws IOException, InterruptedException {
        createUsers();
        rest.call("PUT", "/api/v1/envs/prod", "{}");
        createChannel();
        int count = 0;
        for (var team : TEAMS.entrySet())
            for (String application : team.getValue()) createApplication(team.getKey(), application, count++);
        send("team-shop", "PUT", "prod/apps/catalog/files/flags.json", FLAGS);
        send("team-shop", "PUT", "staging/apps/catalog/files/flags.json", FLAGS.replace("DISABLED", "ENABLED"));
        send("team-orders", "PUT", ORDERS + "?cluster=eu-west", CONTENT.replace("3s", "4s"));
        Map.of("orders", 20, "payments", 4, "search", 3, "catalog", 3, "ledger", 2)
                .forEach((application, instances) -> {
                    for (int i = 1; i <= instances; i++) startInstance(application, i);
                    for (String environment : List.of("dev", "staging"))
                        client.config(InstanceSpec.of(application + "-1", environment, application));
                });
        startInstance("cart", 1)
                .guard(change -> change.newValue("http.retries").map(value -> "http.retries must be at most 5"));
        send("team-shop", "PUT", "prod/apps/cart/files/application.yaml/keys/http.retries?strategy=immediate", "9");
        send("team-find", "PUT", "prod/apps/search/files/application.yaml/keys/server.port?strategy=immediate", "8081");
        send(
                "team-orders",
                "PUT",
                ORDERS + "?message=Prepare+for+the+sale&strategy=immediate",
                CONTENT.replace("8080", "8081").replace("10 ", "14 "));
        send("team-pay", "PUT", "prod/apps/payments/files/db-pool.policy?strategy=immediate", POLICY);
        send(
                "team-shop",
                "PUT",
                "prod/apps/catalog/files/limits.properties/gray/higher-rate",
                "{\"text\": \"rate=900\", \"percent\": 25}");
        send("team-pay", "POST", "prod/rollouts", """
                {"message": "Retry the bank once more",
                 "files": [{"application": "ledger", "file": "application.yaml", "set": {"http.retries": "3"}}]}""");
    }

    String token(String user) {
        return Objects.requireNonNull(tokens.get(user));
    }

    private void createUsers() throws IOException, InterruptedException {
        for (String name :
                Stream.concat(TEAMS.keySet().stream(), Stream.of("ci", "sre")).toList()) {
            String body =
                    "{\"name\": \"%s\", \"role\": \"%s\"}".formatted(name, name.equals("sre") ? "admin" : "publisher");
            tokens.put(
                    name,
                    rest.json("POST", "/api/v1/tokens", body).path("token").asString());
        }
        rest.call("PUT", "/api/v1/groups/on-call", """
                {"grants": [{"environment": "prod", "application": "*", "file": "*", "verbs": ["read", "rollback"]}]}""");
        rest.call("POST", "/api/v1/tokens", """
                {"name": "pager", "role": "scoped", "groups": ["on-call"], "validSeconds": 2592000}""");
    }

    /** Subscribes only to an event that does not occur, so nothing is sent. */
    private void createChannel() throws IOException, InterruptedException {
        rest.call(
                "POST", "/api/v1/notifications/destinations", "{\"destinations\": [\"https://chat.example.invalid\"]}");
        send("sre", "PUT", "prod/notifications/channels/on-call", """
                {"type": "slack", "url": "https://chat.example.invalid/hook", "events": ["schedule-failed"]}""");
    }

    private void createApplication(String team, String application, int number)
            throws IOException, InterruptedException {
        for (String environment : List.of("dev", "staging", "prod")) {
            String files = environment + "/apps/" + application + "/files/";
            if (number % 6 < 4) send("ci", "PUT", files + "limits.properties", "rate=600\nburst=50\n");
            int edits = environment.equals("prod") ? 0 : (number + environment.length()) % 3;
            for (int i = 0; i <= edits; i++)
                send(i == 0 ? "ci" : team, "PUT", files + "application.yaml", CONTENT.replace("3s", 3 + i + "s"));
        }
        send("sre", "PUT", "prod/apps/" + application, "{\"owner\": \"" + team + "\"}");
    }

    /** Makes production require two approvals, and returns the id of a change request that has one. */
    String requestChange() throws IOException, InterruptedException {
        send("sre", "PUT", "prod/settings", """
                {"approvals": 2,
                 "freezes": [{"from": "2099-11-27T00:00:00Z", "to": "2099-12-01T00:00:00Z", "reason": "Black Friday"}]}""");
        String id = send("team-pay", "POST", "prod/changes", """
                {"message": "Raise limits before the sale", "reviewers": ["platform", "sre"],
                 "rollout": {"strategy": "progressive", "stages": [{"count": 1, "seconds": 300}, {"percent": 25, "seconds": 600}]},
                 "edits": [{"application": "ledger", "file": "limits.properties", "base": 1, "text": "rate=900\\nburst=50\\n"}]}""").path("id").asString();
        String change = "prod/changes/" + id;
        send("team-pay", "POST", change + "/submit", "");
        send(
                "team-pay",
                "POST",
                change + "/comments",
                "{\"text\": \"The load test reached 1,200 requests per second.\"}");
        send(
                "platform",
                "POST",
                change + "/approve?digest="
                        + send("platform", "GET", change, "").path("digest").asString(),
                "");
        return id;
    }

    private Config startInstance(String application, int number) {
        Config config = client.config(new InstanceSpec(
                application + "-" + number,
                "prod",
                application,
                "default",
                "",
                "192.0.2." + ++addresses,
                Map.of("zone", "abc".substring(number % 3, number % 3 + 1))));
        requireRestart(config, "server.port");
        config.markUsed(List.of("db.password", "http.retries", "server.port", "logging.level"));
        Random noise = new Random(number);
        config.signals().source(report -> {
            double seconds = (config.getString("http.timeout", "").equals("3s") ? 0.18 : 0.15) + noise.nextDouble(0.02);
            int requests = 180 + noise.nextInt(40);
            report.accept(measureRequests("count", "200", requests));
            report.accept(measureRequests("sum", "200", requests * seconds));
            report.accept(measureRequests("count", "500", 1));
        });
        config.signals()
                .gauge(
                        "pool_wait_seconds",
                        () -> Math.max(0.005, 0.25 - 0.015 * config.getInt("db.pool-size", 0))
                                + noise.nextDouble(0.01));
        return config;
    }

    static Measurement measureRequests(String suffix, String status, double increase) {
        return Measurement.now(
                "http_server_requests_seconds_" + suffix,
                Map.of("uri", "/", "status", status),
                new Measurement.Increase(increase));
    }

    /** Makes an instance report that a change of this key needs a restart, and that other changes are live. */
    static void requireRestart(Config config, String key) {
        config.participate(new ConfigParticipant() {
            @Override
            public List<KeyStatus> keyStatuses(ConfigChange change) {
                return change.changedKeys().stream()
                        .map(each -> new KeyStatus(
                                each, each.equals(key) ? KeyStatus.Effect.RESTART_REQUIRED : KeyStatus.Effect.LIVE))
                        .toList();
            }
        });
    }

    private JsonNode send(String user, String method, String path, String body)
            throws IOException, InterruptedException {
        return rest.withToken(token(user)).json(method, "/api/v1/envs/" + path, body);
    }

    @Override
    public void close() {
        client.close();
    }
}
