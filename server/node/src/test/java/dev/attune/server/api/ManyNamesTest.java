package dev.attune.server.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Listings make one read per environment or application. */
final class ManyNamesTest extends SharedNodeFixture {
    private static final int COUNT = 6_000;

    @Test
    void thousandsOfApplications_areListed() throws Exception {
        String edits = IntStream.range(0, COUNT)
                .mapToObj(i -> "{\"application\": \"a" + i + "\", \"file\": \"a.txt\", \"text\": \"1\"}")
                .collect(Collectors.joining(","));
        String changes = "/api/v1/envs/prod/changes";
        String change = changes + "/"
                + callOk("POST", changes, "{\"edits\": [" + edits + "]}")
                        .path("id")
                        .asText();
        callOk("POST", change + "/submit", "");
        callOk("POST", change + "/release", "");

        assertThat(callOk("GET", "/api/v1/attention", "").at("/environments/0/applications"))
                .hasSize(COUNT);
    }
}
