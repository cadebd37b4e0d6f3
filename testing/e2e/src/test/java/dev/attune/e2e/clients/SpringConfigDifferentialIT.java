package dev.attune.e2e.clients;

import dev.attune.harness.junit.GeneratedYaml;
import dev.attune.harness.junit.OnlyInLongRun;
import dev.attune.harness.rest.RestClient;
import dev.attune.ports.Ports;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.yaml.snakeyaml.Yaml;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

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
            "billing.properties", "alone=yes\nport=80\nflag=false\n",
            "till.yml", """
                    enabled: false
                    size: 5
                    version: "1.10"
                    word: "true"
                    rate: 0.50
                    copy: ${size}
                    fallback: ${missing:true}
                    nothing:
                    none: []
                    hosts: [a, 1, off]
                    note: "a: b # c"
                    """);

    private static final List<String> QUESTIONS = List.of(
            "orders/prod",
            "orders/default",
            "orders/db,prod",
            "billing/prod",
            "unknown/prod",
            "orders-prod.properties",
            "orders-prod.json",
            "orders-prod.yml",
            "billing-default.properties",
            "billing-default.json",
            "billing-default.yml",
            "till/default",
            "till-default.properties",
            "till-default.json",
            "till-default.yml",
            "till-default.yml?resolvePlaceholders=false");
    private static final int SEEDS = 12;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    @Test
    @DisplayName("both give the same property sources in the same order, and the same merged files")
    void answers_areThoseOfSpringsServer() throws Exception {
        Path folder = Files.createDirectories(directory.resolve("files"));
        Map<String, String> files = new TreeMap<>(FILES);
        List<String> questions = new ArrayList<>(QUESTIONS);
        for (int seed = 0; seed < SEEDS; seed++) {
            GeneratedYaml yaml = new GeneratedYaml(seed);
            files.put("seed" + seed + ".yml", yaml.nextFile());
            files.put("seed" + seed + "-green.yml", yaml.nextDocument());
            for (String profiles : List.of("default", "blue", "blue,green"))
                for (String form : List.of("/%s", "-%s.json", "-%s.yml", "-%s.properties"))
                    questions.add("seed" + seed + form.formatted(profiles));
        }
        for (Map.Entry<String, String> each : files.entrySet())
            Files.writeString(folder.resolve(each.getKey()), each.getValue());
        int port = Ports.free();
        String classPath = ClassPath.with(
                "org.springframework.boot:spring-boot-dependencies:4.2.1",
                "org.springframework.boot:spring-boot-starter-webmvc:4.2.1",
                "org.springframework.cloud:spring-cloud-config-server:5.1.1");
        try (ClientProgram spring = ClientProgram.start(
                        directory,
                        "SpringConfigServer.java",
                        classPath,
                        List.of(),
                        Integer.toString(port),
                        folder.toString());
                FacadeCluster centre = FacadeCluster.start(1, directory, "spring-config", "")) {
            // A base file that came after those of its profiles would change their roles.
            files.keySet().stream()
                    .sorted(Comparator.comparingInt(String::length))
                    .forEach(name -> centre.release(name.replaceFirst("[-.].*", ""), name, files.get(name)));
            spring.await("ready", Duration.ofSeconds(90));

            SoftAssertions all = new SoftAssertions();
            for (String each : questions)
                all.assertThat(told("http://" + centre.facades().get(0) + "/" + each))
                        .as(each)
                        .isEqualTo(told("http://127.0.0.1:" + port + "/" + each));
            all.assertAll();
        }
    }

    /** The status and the values, source by source: each server names its sources after where they lie. */
    private static List<Object> told(String address) throws Exception {
        HttpResponse<String> answer = RestClient.of(address).send("GET", "", "");
        List<Object> told = new ArrayList<>(List.of(answer.statusCode()));
        if (address.endsWith(".properties")) {
            // A value that ends with a line break leaves an empty line, unless it is the last one.
            told.addAll(answer.body()
                    .lines()
                    .filter(line -> !line.isEmpty())
                    .sorted()
                    .toList());
            return told;
        }
        if (address.contains(".yml")) {
            told.add(new ObjectMapper().valueToTree(new Yaml().load(answer.body())));
            return told;
        }
        JsonNode json = new ObjectMapper().readTree(answer.body());
        if (address.endsWith(".json")) {
            told.add(json);
            return told;
        }
        // Attune's property sources have strings, which Spring's client binds alike.
        for (JsonNode source : json.path("propertySources")) {
            Map<String, String> values = new TreeMap<>();
            source.path("source")
                    .properties()
                    .forEach(each -> values.put(each.getKey(), each.getValue().asString()));
            told.add(values);
        }
        return told;
    }
}
