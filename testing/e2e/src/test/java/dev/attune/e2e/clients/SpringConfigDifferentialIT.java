package dev.attune.e2e.clients;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.attune.harness.junit.OnlyInLongRun;
import dev.attune.harness.rest.RestClient;
import dev.attune.ports.Ports;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;

/** The same files and questions to Spring's own config server. */
@Timeout(value = 180, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@OnlyInLongRun
final class SpringConfigDifferentialIT {
    private static final Map<String, String> FILES = Map.of(
            "application.yml", "shared: 1\nboth: shared\nurl: http://${host:localhost}/a\n",
            "application-prod.yml", "both: shared-prod\n",
            "orders.yml", "own: [x, {y: 2}]\nboth: own\n---\nspring.config.activate.on-profile: prod\ndocument: prod\n",
            "orders-prod.properties", "own-prod=3\nwith.blank=a b \nempty=\n",
            "orders-db.yaml", "pool: {size: 5, idle: true, fair: on, lazy: No, word: 'yes'}\n",
            "billing.properties", "alone=yes\n");

    private static final List<String> QUESTIONS = List.of(
            "orders/prod",
            "orders/default",
            "orders/db,prod",
            "billing/prod",
            "unknown/prod",
            "orders-prod.properties",
            "orders-prod.json",
            "billing-default.properties");

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    @Test
    @DisplayName("both give the same property sources in the same order")
    void answers_areThoseOfSpringsServer() throws Exception {
        Path folder = Files.createDirectories(directory.resolve("files"));
        for (Map.Entry<String, String> each : FILES.entrySet())
            Files.writeString(folder.resolve(each.getKey()), each.getValue());
        int port = Ports.free();
        String classPath = ClassPath.with(
                "org.springframework.boot:spring-boot-dependencies:3.5.16",
                "org.springframework.boot:spring-boot-starter-web:3.5.16",
                "org.springframework.cloud:spring-cloud-config-server:4.3.0");
        try (ClientProgram spring = ClientProgram.start(
                        directory,
                        "SpringConfigServer.java",
                        classPath,
                        List.of(),
                        Integer.toString(port),
                        folder.toString());
                FacadeCluster centre = FacadeCluster.start(1, directory, "spring-config", "")) {
            FILES.forEach((name, text) -> centre.release(name.replaceFirst("[-.].*", ""), name, text));
            spring.await("ready", Duration.ofSeconds(90));

            for (String each : QUESTIONS)
                assertThat(told("http://" + centre.facades().get(0) + "/" + each))
                        .as(each)
                        .isEqualTo(told("http://127.0.0.1:" + port + "/" + each));
        }
    }

    /** The status and the values, source by source: each server names its sources after where they lie. */
    private static List<Object> told(String address) throws Exception {
        HttpResponse<String> answer = RestClient.of(address).send("GET", "", "");
        List<Object> told = new ArrayList<>(List.of(answer.statusCode()));
        if (address.endsWith(".properties")) {
            told.addAll(answer.body().lines().sorted().toList());
            return told;
        }
        JsonNode json = new ObjectMapper().readTree(answer.body());
        if (!json.has("propertySources")) {
            // Attune gives every value as a text.
            String texts = answer.body().replaceAll(":(-?[0-9.]+|true|false)(?=[,}\\]])", ":\"$1\"");
            told.add(new ObjectMapper().readTree(texts));
            return told;
        }
        for (JsonNode source : json.path("propertySources")) {
            Map<String, String> values = new TreeMap<>();
            source.path("source")
                    .properties()
                    .forEach(each -> values.put(each.getKey(), each.getValue().asText()));
            told.add(values);
        }
        return told;
    }
}
