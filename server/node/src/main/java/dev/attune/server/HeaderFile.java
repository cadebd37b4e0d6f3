package dev.attune.server;

import dev.attune.model.text.TextFile;
import dev.attune.services.node.autopilot.PrometheusServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The file of {@code --prometheus-headers}, which is read for each request, because tokens are renewed in it. Thread-safe. */
final class HeaderFile implements Supplier<Map<String, String>> {
    private static final Logger LOG = LoggerFactory.getLogger(HeaderFile.class);

    private final Path file;
    private Map<String, String> last;
    private boolean isUnreadable;

    HeaderFile(Path file) throws IOException {
        // The value may be the credential itself, so the message omits it.
        if (!Files.isRegularFile(file))
            throw new IOException("--prometheus-headers: no such file (expected: a path, not the headers)");
        this.file = file;
        this.last = read(file);
    }

    /** Returns the last headers while the file is being replaced. */
    @Override
    public synchronized Map<String, String> get() {
        try {
            Map<String, String> present = read(file);
            if (!present.isEmpty()) last = present;
            isUnreadable = false;
        } catch (IOException | RuntimeException e) {
            if (!isUnreadable) LOG.warn("event=prometheus-headers-unreadable reason=\"{}\"", e.toString());
            isUnreadable = true;
        }
        return last;
    }

    private static Map<String, String> read(Path file) throws IOException {
        String text = TextFile.read(file.toString(), Files.readAllBytes(file));
        if (text.strip().matches("[\\w.~+/-]+=*")) return Map.of("Authorization", "Bearer " + text.strip());
        List<String> lines = text.lines().toList();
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
        try {
            headers.forEach(PrometheusServer::requireValidHeader);
        } catch (IllegalArgumentException e) {
            throw new IOException(file + ": " + e.getMessage(), e);
        }
        return headers;
    }
}
