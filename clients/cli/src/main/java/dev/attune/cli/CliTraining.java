package dev.attune.cli;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.attune.cli.output.Terminal;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;

/**
 * Runs the everyday commands against built-in responses, so that the JVM can write their classes to its AOT cache. The launcher runs it once for each
 * build. Every command loads the whole cache, so rare ones do not belong here.
 */
public final class CliTraining {
    private static final String FILE = "source/a/default/app.yaml";
    private static final List<String> COMMANDS = List.of(
            "get --help",
            "get prod/a/app.yaml",
            "list prod/a",
            "list prod/a -o json",
            "set prod/a/app.yaml size 2",
            "history prod",
            "apply prod source");

    private CliTraining() {}

    /** Takes no arguments. The temporary directory should be outside of any Git work tree. */
    public static void main(String[] arguments) throws IOException, GeneralSecurityException {
        startHandshake();
        Path folder = Files.createTempDirectory("attune-training");
        run(folder, Terminal.system());
        for (Path each = folder.resolve(FILE); each != null && each.startsWith(folder); each = each.getParent())
            Files.delete(each);
        AttuneCli.main(new String[] {"options"});
    }

    /** Returns the exit codes of the commands. */
    static List<Integer> run(Path folder, Terminal terminal) throws IOException {
        Files.createDirectories(folder.resolve(FILE).getParent());
        Files.writeString(folder.resolve(FILE), "size: 2");
        var responses = new Properties();
        try (var server = new ServerSocket(0, 0, InetAddress.ofLiteral("127.0.0.1"));
                InputStream text = CliTraining.class.getResourceAsStream("training.properties")) {
            responses.load(text);
            Thread.ofPlatform().daemon().start(() -> serve(server, responses));
            Map<String, String> environment =
                    Map.of("ATTUNE_ENDPOINTS", "127.0.0.1:" + server.getLocalPort(), "ATTUNE_TOKEN", "training");
            return COMMANDS.stream()
                    .map(command -> AttuneCli.run(command.split(" "), terminal, environment, folder))
                    .toList();
        }
    }

    /** Loads most of TLS, without a connection. */
    private static void startHandshake() throws IOException, GeneralSecurityException {
        SSLEngine engine = SSLContext.getDefault().createSSLEngine("localhost", 443);
        engine.setUseClientMode(true);
        engine.wrap(
                ByteBuffer.allocate(0), ByteBuffer.allocate(engine.getSession().getPacketBufferSize()));
    }

    private static void serve(ServerSocket server, Properties responses) {
        while (!server.isClosed()) {
            try (Socket client = server.accept()) {
                String body =
                        responses.getProperty(readLastSegment(client.getInputStream()), responses.getProperty("other"));
                String head =
                        "HTTP/1.1 200 OK\r\nConnection: close\r\nAttune-Release: 1\r\nAttune-Write: 1\r\nContent-Length: ";
                client.getOutputStream().write((head + body.length() + "\r\n\r\n" + body).getBytes(UTF_8));
            } catch (IOException e) {
                if (!server.isClosed()) throw new UncheckedIOException(e);
            }
        }
    }

    /** Reads a whole request, and returns the last segment of its path. */
    private static String readLastSegment(InputStream input) throws IOException {
        var request = new BufferedReader(new InputStreamReader(input, ISO_8859_1));
        String segment = String.valueOf(request.readLine()).replaceFirst("^\\S+ [^? ]*/([^? ]*).*", "$1");
        long length = 0;
        for (String line = request.readLine(); line != null && !line.isEmpty(); line = request.readLine())
            if (line.startsWith("Content-Length: ")) length = Long.parseLong(line.substring(line.indexOf(' ') + 1));
        request.skip(length);
        return segment;
    }
}
