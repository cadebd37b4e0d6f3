package dev.attune.e2e.arch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.e2e.manual.SourceTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Checks that tests and benchmarks use the harness. Reads source files, because other modules' tests are not on the class path. */
final class HarnessRuleTest {
    @Test
    void processes_areStartedByTheHarness() throws IOException {
        assertThat(findClasses("new [\\w.]*ProcessBuilder\\(|getRuntime\\(\\)\\s*\\.exec\\("))
                .as("classes that start processes themselves; use ProcessLauncher")
                .containsExactlyInAnyOrder(
                        "dev.attune.harness.process.ProcessLauncher", "dev.attune.harness.junit.ToolProbe");
    }

    @Test
    void httpRequests_areSentByTheHarness() throws IOException {
        assertThat(findClasses("HttpRequest\\s*\\.newBuilder|\\.openConnection\\(|\\.createHttpClient\\("))
                .as("classes that send HTTP requests themselves; use RestClient")
                .containsExactlyInAnyOrder(
                        "dev.attune.harness.rest.RestClient",
                        "dev.attune.harness.rest.UnaryGrpcClient",
                        // These tests close HTTP/2 connections and reset single streams.
                        "dev.attune.http.ConnectionCountTest",
                        "dev.attune.http.SharedConnectionTest");
    }

    private static List<String> findClasses(String regex) throws IOException {
        Pattern pattern = Pattern.compile(regex);
        List<Path> sources = new ArrayList<>(SourceTree.find("test", ""));
        sources.addAll(SourceTree.find("main", "testing"));
        List<String> names = new ArrayList<>();
        for (Path source : sources)
            if (pattern.matcher(Files.readString(source)).find()) names.add(SourceTree.className(source));
        return names;
    }
}
