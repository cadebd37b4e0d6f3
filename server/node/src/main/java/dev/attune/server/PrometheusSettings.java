package dev.attune.server;

import dev.attune.model.tls.TrustedCertificates;
import dev.attune.services.node.autopilot.PrometheusServer;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;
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
                    "A file with HTTP headers for that server, one per line, or with only a bearer token. It may be renewed.")
    private List<String> headerFiles = new ArrayList<>();

    @Option(
            names = "--prometheus-ca",
            paramLabel = "PEM",
            description = "CA certificates to trust for those servers. Default: Java's trust store")
    private @Nullable Path ca;

    /** Returns the servers by environment. A server gets only the headers with the same {@code ENV}. */
    Map<String, PrometheusServer> servers() throws IOException {
        Map<String, String> addresses = splitByEnvironment("--prometheus", urls);
        Map<String, String> files = splitByEnvironment("--prometheus-headers", headerFiles);
        if (!addresses.keySet().containsAll(files.keySet()))
            throw new IllegalArgumentException("--prometheus-headers needs a --prometheus with the same ENV");
        Optional<SSLContext> trust =
                ca == null ? Optional.empty() : Optional.of(TrustedCertificates.trust(Files.readAllBytes(ca)));
        Map<String, PrometheusServer> servers = new TreeMap<>();
        for (Map.Entry<String, String> each : addresses.entrySet()) {
            String file = files.get(each.getKey());
            Supplier<Map<String, String>> headers = file == null ? Map::of : new HeaderFile(Path.of(file));
            try {
                servers.put(each.getKey(), new PrometheusServer(new URI(each.getValue()), headers, trust));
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
}
