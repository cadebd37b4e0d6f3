package dev.attune.bench;

import static java.util.stream.Collectors.joining;

import dev.attune.client.AttuneClient;
import dev.attune.harness.process.ProcessLauncher;
import dev.attune.harness.rest.RestClient;
import dev.attune.model.config.InstanceSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * An environment, its source folder and a copy to promote to. At scale 1, it has 50 applications with 4 files of 50 keys. The application {@code a0}
 * has 3 voting instances, 20 flags and 30 earlier writes. The scale multiplies these, the applications, and the keys of {@code f0.yaml} in the first two.
 */
final class EverydaySite implements AutoCloseable {
    private static final String FLAG =
            "\"flag%d\":{\"state\":\"ENABLED\",\"variants\":{\"on\":true,\"off\":false},\"defaultVariant\":\"off\"}";

    final String environment;
    final Path folder;
    final Path launcher;
    final AttuneClient sdk;
    private final int scale;
    private final RestClient rest;
    private final Map<String, String> variables;

    EverydaySite(Path launcher, String endpoint, String token, Path work, int scale) throws Exception {
        this.launcher = launcher;
        this.scale = scale;
        environment = "size" + scale;
        folder = work.resolve("source" + scale);
        rest = RestClient.of(endpoint).withToken(token).withTimeout(LaunchedCluster.TIMEOUT);
        variables = Map.of(
                "ATTUNE_ENDPOINTS",
                endpoint,
                "ATTUNE_TOKEN",
                token,
                "ATTUNE_WAIT_FOR_CACHE",
                "1",
                "JAVA_HOME",
                System.getProperty("java.home"));
        for (int i = 0; i < 200 * scale; i++) write(i / 4, i % 4, "first");
        for (String target : List.of(environment, environment + "-copy"))
            run(List.of(launcher.toString(), "apply", target, folder.toString()));
        String files = "/api/v1/envs/" + environment + "/apps/a0/files/";
        rest.call(
                "PUT",
                files + "flags.json",
                IntStream.range(0, 20 * scale).mapToObj(FLAG::formatted).collect(joining(",", "{\"flags\":{", "}}")));
        for (int i = 0; i < 30 * scale; i++) rest.call("PUT", files + "f0.yaml/keys/f0.key0", "old" + i);
        sdk = AttuneClient.builder()
                .endpoints(endpoint)
                .token(token)
                .snapshotDirectory(null)
                .build();
        for (int i = 0; i < 3 * scale; i++) sdk.config(InstanceSpec.of("i" + i, environment, "a0"));
    }

    /** Returns a file in which the first key has this value. */
    String toContent(int application, int file, String value) {
        return IntStream.range(1, application < 2 && file == 0 ? 50 * scale : 50)
                .mapToObj(key -> "  key" + key + ": value " + key + "\n")
                .collect(joining("", "f" + file + ":\n  key0: " + value + "\n", ""));
    }

    void write(int application, int file, String value) throws IOException {
        Path overlay = Files.createDirectories(folder.resolve("a" + application + "/default"));
        Files.writeString(overlay.resolve("f" + file + ".yaml"), toContent(application, file, value));
    }

    void run(List<String> command) throws IOException, InterruptedException {
        ProcessLauncher.of(command)
                .environment(variables)
                .inheritSignals()
                .timeout(LaunchedCluster.TIMEOUT)
                .runOrFail();
    }

    RestClient rest() {
        return rest;
    }

    @Override
    public void close() {
        sdk.close();
    }
}
