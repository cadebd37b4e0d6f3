package dev.attune.server;

import dev.attune.model.text.TextFile;
import dev.attune.services.autopilot.PrometheusServer;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.Option;

/** The options of {@code attune server} that name the Prometheus servers for PromQL in guards and policies. */
final class PrometheusSettings {
    private static final Pattern FOR_ENVIRONMENT = Pattern.compile("([\\w.:-]+)=(.+)");

    @Option(
            names = "--prometheus",
            split = ",",
            paramLabel = "[ENV=]URL",
            description =
                    "Send the PromQL of guards and policies to this Prometheus-compatible server, the same on all nodes.")
    private List<String> urls = new ArrayList<>();

    @Option(
            names = "--prometheus-headers",
            split = ",",
            paramLabel = "[ENV=]FILE",
            description =
                    "A file with HTTP headers for that server, one per line, such as Authorization: Bearer TOKEN.")
    private List<String> headerFiles = new ArrayList<>();

    /** Returns the servers by environment. A server gets only the headers with the same {@code ENV}. */
    Map<String, PrometheusServer> servers() throws IOException {
        Map<String, String> addresses = splitByEnvironment("--prometheus", urls);
        Map<String, String> files = splitByEnvironment("--prometheus-headers", headerFiles);
        if (!addresses.keySet().containsAll(files.keySet()))
            throw new IllegalArgumentException("--prometheus-headers needs a --prometheus with the same ENV");
        Map<String, PrometheusServer> servers = new TreeMap<>();
        for (Map.Entry<String, String> each : addresses.entrySet()) {
            String file = files.get(each.getKey());
            Map<String, String> headers = file == null ? Map.of() : readHeaders(Path.of(file));
            try {
                servers.put(each.getKey(), new PrometheusServer(new URI(each.getValue()), headers));
            } catch (java.net.URISyntaxException e) {
                // The cause would quote the address, which may contain a password.
                throw new IllegalArgumentException(
                        "--prometheus: malformed address (expected: as in http://prometheus:9090)");
            } catch (IllegalArgumentException e) {
                throw new IllegalArgumentException("--prometheus: " + e.getMessage(), e);
            }
        }
        return servers;
    }

    private static Map<String, String> splitByEnvironment(String option, List<String> values) {
        Map<String, String> byEnvironment = new TreeMap<>();
        for (String value : values) {
            if (value.isBlank()) continue;
            Matcher prefixed = FOR_ENVIRONMENT.matcher(value.strip());
            boolean named = prefixed.matches();
            String environment = named ? prefixed.group(1) : PrometheusServer.ANY_ENVIRONMENT;
            if (byEnvironment.put(environment, named ? prefixed.group(2) : value.strip()) != null)
                throw new IllegalArgumentException(option + ": two values for one environment (expected: one)");
        }
        return byEnvironment;
    }

    private static Map<String, String> readHeaders(Path file) throws IOException {
        // The value may be the credential itself, so the message omits it.
        if (!Files.isRegularFile(file))
            throw new IOException("--prometheus-headers: no such file (expected: a path, not the headers)");
        List<String> lines =
                TextFile.read(file.toString(), Files.readAllBytes(file)).lines().toList();
        Map<String, String> headers = new TreeMap<>();
        for (int i = 0; i < lines.size(); i++) {
            String line = lines.get(i).strip();
            if (line.isEmpty() || line.startsWith("#")) continue;
            int colon = line.indexOf(':');
            if (colon < 1)
                throw new IOException(
                        file + ", line " + (i + 1) + ": no header (expected: as in Authorization: Bearer TOKEN)");
            headers.put(
                    line.substring(0, colon).strip(), line.substring(colon + 1).strip());
        }
        return headers;
    }
}
