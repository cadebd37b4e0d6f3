package dev.attune.examples.demo;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.util.Base64;
import java.util.function.Supplier;

/** Shows one file as the clients of each compatibility API read it. */
final class ProtocolStory {
    private static final String FILE = "flags.json";
    private static final String FLAGS =
            """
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
        shell.put("demo/flags", FILE, FLAGS);
        transcript.printComment("Nacos");
        request("nacos", "/nacos/v1/cs/configs?group=flags&dataId=" + FILE, "", FLAGS);
        transcript.printComment("Apollo");
        request("apollo", "/configs/flags/default/" + FILE, "", "ENABLED");
        transcript.printComment("Spring Cloud Config");
        request("spring-config", "/flags/default/main/" + FILE, "", FLAGS);
        transcript.printComment("OpenFeature");
        request("openfeature", "/ofrep/v1/evaluate/flags/sale", "{}", "\"value\":true");

        transcript.printComment(
                "Consul and etcd clients read raw keys. In another terminal, this copies each release:");
        String[] follow = {"kv", "follow", "demo/flags/" + FILE, FILE};
        transcript.printCommand("attune", follow);
        world.startCommand(follow);
        request("consul", "/v1/kv/" + FILE + "?raw", "", FLAGS);
        // Not printed, because etcd's JSON has keys and values in Base64.
        awaitResponse("etcd", "/v3/kv/range", "{\"key\": \"" + encode(FILE) + "\"}", encode(FLAGS));
    }

    private void request(String api, String path, String body, String expected) throws InterruptedException {
        String url = world.ports().address(api) + path;
        if (body.isEmpty()) transcript.printCommand("curl", url);
        else transcript.printCommand("curl", url, "-d", body);
        transcript.printOutput(awaitResponse(api, path, body, expected));
    }

    private String awaitResponse(String api, String path, String body, String expected) throws InterruptedException {
        Supplier<String> response =
                () -> DemoApi.fetch(world.ports().address(api), body.isEmpty() ? "GET" : "POST", path, body);
        shell.await("the file in the " + api + " API", () -> response.get().contains(expected));
        return response.get();
    }

    private static String encode(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
    }
}
