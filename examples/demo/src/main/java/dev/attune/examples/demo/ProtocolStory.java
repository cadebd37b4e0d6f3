package dev.attune.examples.demo;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.util.Base64;
import java.util.Locale;

/** Shows one file as the clients of each compatibility API read it. */
final class ProtocolStory {
    private static final String FILE = "flags.json";
    private static final String FLAGS = """
            {"flags": {"sale": {"state": "ENABLED", "defaultVariant": "on", "variants": {"on": true}}}}
            """;

    private final DemoWorld world;
    private final DemoShell shell;
    private final Transcript transcript;

    ProtocolStory(DemoWorld world, DemoShell shell, Transcript transcript) {
        this.world = world;
        this.shell = shell;
        this.transcript = transcript;
    }

    void show() throws IOException, InterruptedException {
        transcript.printHeading("Serve a file to the clients of other config servers");
        String address = "demo/flags/" + FILE;
        Files.writeString(world.folder().resolve(FILE), FLAGS);
        shell.run("put", address, "-f", FILE);
        // Consul and etcd clients read raw keys.
        world.startCommand("kv", "follow", address, FILE);
        transcript.printComment(
                "Each API returns the flag in this file. For the last two, attune kv follow copies it to a key.");
        check("Nacos", "nacos", "/nacos/v1/cs/configs?group=flags&dataId=" + FILE, "", FLAGS);
        check("Apollo", "apollo", "/configs/flags/default/" + FILE, "", "ENABLED");
        check("Spring Cloud Config", "spring-config", "/flags/default/main/" + FILE, "", FLAGS);
        check("OpenFeature", "openfeature", "/ofrep/v1/evaluate/flags/sale", "{}", "\"value\":true");
        check("Consul", "consul", "/v1/kv/" + FILE + "?raw", "", FLAGS);
        check("etcd", "etcd", "/v3/kv/range", "{\"key\": \"" + encode(FILE) + "\"}", encode(FLAGS));
    }

    /** Prints the request once its response contains the expected text. */
    private void check(String name, String api, String path, String body, String expected) throws InterruptedException {
        String address = world.ports().address(api);
        String method = body.isEmpty() ? "GET" : "POST";
        shell.await(
                "the file in the " + name + " API",
                () -> DemoApi.fetch(address, method, path, body).contains(expected));
        transcript.printOutput(String.format(Locale.ROOT, "✓ %-20s %-4s %s%s", name, method, address, path));
    }

    private static String encode(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
    }
}
