package dev.attune.e2e.clients;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.e2e.MayBeRerun;
import dev.attune.harness.junit.OnlyInLongRun;
import dev.attune.harness.rest.RestClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.ObjectMapper;

/** Spring Cloud Config's own client, with the Spring Boot that belongs to each version. */
@Timeout(value = 180, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@MayBeRerun
@OnlyInLongRun
final class SpringConfigClientIT {
    private static final Duration LONG = Duration.ofSeconds(60);
    private static final Map<String, String> BOOT_BY_CLIENT = Map.of("4.3.0", "3.5.16", "5.1.1", "4.2.1");

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    private final List<ClientProgram> clients = new ArrayList<>();

    @AfterEach
    void end() {
        clients.forEach(ClientProgram::close);
    }

    private ClientProgram start(String version, String boot, String server, String... arguments) throws Exception {
        Path own = Files.createDirectories(directory.resolve("client-" + clients.size()));
        List<String> all = new ArrayList<>(List.of(
                "--spring.application.name=orders",
                "--spring.profiles.active=prod",
                "--spring.config.import=configserver:",
                "--spring.cloud.config.uri=" + server));
        all.addAll(List.of(arguments));
        ClientProgram client = ClientProgram.start(
                own,
                "SpringProgram.java",
                ClassPath.with(
                        "org.springframework.boot:spring-boot-dependencies:" + boot,
                        "org.springframework.boot:spring-boot-starter:" + boot,
                        "org.springframework.cloud:spring-cloud-config-client:" + version),
                List.of(),
                all.toArray(new String[0]));
        clients.add(client);
        return client;
    }

    @Test
    void clientsRead_refresh_goOnWithAnotherNode_andAreRefusedWithAWrongPassword() throws Exception {
        try (FacadeCluster centre = FacadeCluster.start(3, directory, "spring-config", "")) {
            centre.release("orders", "orders.yml", "greeting: hello ${who:all}\npool.size: 5\n");
            centre.release("orders", "orders-prod.properties", "pool.size=7\n");
            String two = "http://" + centre.facades().get(0) + ",http://"
                    + centre.facades().get(1);
            for (Map.Entry<String, String> each : BOOT_BY_CLIENT.entrySet()) start(each.getKey(), each.getValue(), two);
            for (ClientProgram each : clients) {
                each.await("greeting=hello all", LONG);
                each.await("pool.size=7", LONG);
                each.await("missing=nothing", LONG);
                each.await("started", LONG);
            }

            centre.nodes().get(0).kill();
            String largest = "long=" + "x".repeat((2 << 20) - 17);
            centre.release("orders", "orders-prod.properties", "pool.size=8\n" + largest);
            for (ClientProgram each : clients) each.say("refresh");
            for (ClientProgram each : clients) each.await("pool.size", LONG);
            for (ClientProgram each : clients) each.say("pool.size");
            for (ClientProgram each : clients) each.await("pool.size=8", LONG);
            for (ClientProgram each : clients) each.say("long");
            for (ClientProgram each : clients) each.await(largest + "\n", LONG);

            start("4.3.0", "3.5.16", "http://user:wrong@" + centre.facades().get(1))
                    .await("401", LONG);
        }
    }

    @Test
    void files_areOrderedAsTheRealServerOrdersThem_andMergedIntoOne() throws Exception {
        try (FacadeCluster centre = FacadeCluster.start(1, directory, "spring-config", "")) {
            centre.release("orders", "orders.yml", "a: 1\nb: 1\nlist: [x, z]\n");
            centre.release("orders", "orders-prod.yml", "b: 2\n");
            centre.release("application", "application.yml", "a: 3\nc: '${a}3'\n");
            centre.release("application", "application-prod.yml", "a: 4\n");
            String server = "http://" + centre.facades().get(0);

            assertThat(get(server + "/orders/prod"))
                    .contains("\"name\":\"orders\",\"profiles\":[\"prod\"],\"label\":null")
                    .containsSubsequence(
                            "orders/default/orders-prod.yml",
                            "application/default/application-prod.yml",
                            "orders/default/orders.yml",
                            "application/default/application.yml");
            assertThat(get(server + "/orders-prod.properties")).isEqualTo("a: 4\nb: 2\nc: 43\nlist[0]: x\nlist[1]: z");
            assertThat(get(server + "/main/orders-prod.yml")).contains("a: 4\n", "list:\n- x\n- z\n");
            assertThat(get(server + "/orders-prod.json")).contains("\"list\":[\"x\",\"z\"]");
            assertThat(get(server + "/orders/prod/main/orders.yml")).isEqualTo("b: 2\n");
            assertThat(get(server + "/orders/prod/v1")).contains("\"status\":404", "No such label");

            long version = new ObjectMapper()
                    .readTree(get(server + "/orders/prod"))
                    .path("version")
                    .asLong();
            centre.release("orders", "orders-prod.yml", "b: 5\n");
            centre.release("application", "application-prod.yml", "a: 6\n");
            assertThat(get(server + "/orders-prod.properties")).startsWith("a: 6\nb: 5\n");
            assertThat(get(server + "/r" + version + "/orders-prod.properties")).startsWith("a: 4\nb: 2\n");
            assertThat(get(server + "/orders/prod/r" + (version + 1_000))).contains("\"status\":404", "the newest");
            ClientProgram pinned = start("4.3.0", "3.5.16", server, "--spring.cloud.config.label=r" + version);
            pinned.say("b");
            pinned.await("b=2", LONG);

            centre.administrator().kv().compact(version + 1).join().orThrow();
            assertThat(get(server + "/orders/prod/r" + version)).contains("\"status\":404", "the oldest readable");
        }
    }

    private static String get(String address) throws Exception {
        return RestClient.of(address).send("GET", "", "").body();
    }
}
