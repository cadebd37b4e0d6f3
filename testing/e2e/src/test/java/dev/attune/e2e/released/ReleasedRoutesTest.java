package dev.attune.e2e.released;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.harness.rest.RestClient;
import dev.attune.testkit.AttuneExtension;
import dev.attune.testkit.TestServer;
import java.io.InputStream;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;

/** Scripts that call the API of a release keep working: each route is still there, with each of its parameters. */
@Timeout(120)
@ExtendWith(AttuneExtension.class)
@Tag("full")
final class ReleasedRoutesTest {

    @Test
    void everyReleasedRoute_isStillAnswered(TestServer server) throws Exception {
        Set<String> routes = new LinkedHashSet<>();
        for (String commit : List.of("0c429f6", "0b4cc7c4", "ecddaee0", "f659d3f1", "83e399b9", "07348159"))
            routes.addAll(Recorded.lines("routes-" + commit + ".txt"));
        List<String> missing = new ArrayList<>();
        for (String line : routes) {
            String[] parts = line.split(" ", -1);
            String query = parts.length > 2 ? parts[2] + "=1" : "";
            String answer = answer(server, parts[0], parts[1].replaceAll("\\{[a-z*]+}", "x") + query);
            if (!answer.isEmpty()) missing.add(line + ": " + answer);
        }

        assertThat(missing).isEmpty();
        assertThat(answer(server, "GET", "/api/v1/nowhere")).isNotEmpty();
        assertThat(answer(server, "GET", "/api/v1/envs?nonsense=1")).isNotEmpty();
    }

    /** Why the node does not know such a request; empty when it does, whatever else is wrong with it. */
    private String answer(TestServer server, String method, String path) throws Exception {
        HttpResponse<InputStream> response = RestClient.of(server.endpoint())
                .withToken(server.token())
                .send(method, path, new byte[0], HttpResponse.BodyHandlers.ofInputStream());
        // Streams would go on for ever.
        try (InputStream body = response.body()) {
            if (response.statusCode() < 400) return "";
            String problem = new String(body.readAllBytes(), StandardCharsets.UTF_8);
            boolean unknown = response.statusCode() == 405
                    || problem.contains("No such path")
                    || problem.contains("unknown parameter");
            return unknown ? problem : "";
        }
    }
}
