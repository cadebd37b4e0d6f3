package dev.attune.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

final class ConfigFileTest {
    @TempDir
    Path folder = Path.of("");

    private final Map<String, String> environment = new HashMap<>();

    @Command
    static final class Options implements Runnable {
        @Option(names = "--config")
        String config = "";

        @Option(names = "--data-dir", defaultValue = "attune-data")
        String directory = "";

        @Option(names = {"--data-center", "--data-centre"})
        String dataCenter = "";

        @Override
        public void run() {}
    }

    @Test
    void everyNameOfAnOption_isReadFromTheFileAndTheEnvironment() throws IOException {
        for (String name : List.of("data-center", "data-centre")) {
            Options options = new Options();
            environment.clear();
            assertThat(read(options, name + "=east")).isEmpty();
            assertThat(options.dataCenter).isEqualTo("east");

            environment.put(EnvironmentOptions.variable("--" + name), "west");
            assertThat(read(options, name + "=east")).isEmpty();
            assertThat(options.dataCenter).isEqualTo("west");
        }
    }

    @Test
    void optionsWithAMarkAndQuotes_meanWhatTheySay() throws IOException {
        Options options = new Options();

        String told = read(options, "\ufeffdata-dir=\"" + folder.resolve("kept") + "\"\r\n");

        assertThat(told).isEmpty();
        assertThat(options.directory).isEqualTo(folder.resolve("kept").toString());
    }

    @Test
    void dataBelowANameWithQuotes_isNotLeftBehindSilently() throws IOException {
        Path quoted = Path.of("\"" + folder.resolve("kept") + "\"");
        try {
            Files.createDirectories(quoted);

            assertThat(read(new Options(), "data-dir=\"" + folder.resolve("kept") + "\"\n"))
                    .contains("expected: move it to " + folder.resolve("kept"));
        } finally {
            for (Path each = quoted; each != null; each = each.getParent()) Files.deleteIfExists(each);
        }
    }

    @Test
    void environment_countsMoreThanTheFile() throws IOException {
        environment.put("ATTUNE_SERVER_DATA_DIR", "/data");
        Options options = new Options();

        assertThat(read(options, "data-dir=elsewhere\n")).isEmpty();
        assertThat(options.directory).isEqualTo("/data");
    }

    private String read(Options options, String text) throws IOException {
        Path file = Files.writeString(folder.resolve("o.properties"), text);
        CommandLine line = new CommandLine(options);
        line.setDefaultValueProvider(new EnvironmentOptions(environment, new ConfigFile(null)));
        StringWriter told = new StringWriter();
        line.setErr(new PrintWriter(told));
        line.execute("--config", file.toString());
        return told.toString();
    }
}
