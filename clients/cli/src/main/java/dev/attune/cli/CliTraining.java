package dev.attune.cli;

import dev.attune.cli.output.Terminal;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * Runs typical commands against a built-in responder, so that the JVM can write the classes they load into a class data
 * sharing (CDS) archive. The launcher runs it once for each build.
 */
public final class CliTraining {
    private static final List<String> COMMANDS = List.of(
            "--help",
            "get a/b/c",
            "get a/b/c -o json",
            "list a/b",
            "history a/b/c",
            "file delete a/b/c",
            "cluster transfer a",
            "get --unknown");
    private static final String BODY = "{\"a\":[1,true,\"text\"],\"files\":[],\"releases\":[]}";
    private static final String RESPONSE =
            "HTTP/1.1 200 OK\r\nConnection: close\r\nContent-Length: " + BODY.length() + "\r\n\r\n" + BODY;

    private CliTraining() {}

    /** Takes no arguments and prints nothing. */
    public static void main(String[] arguments) throws IOException {
        try (var server = new ServerSocket(0, 0, InetAddress.getByAddress(new byte[] {127, 0, 0, 1}));
                var discard = new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8)) {
            var responder = new Thread(() -> respond(server), "attune-training");
            responder.setDaemon(true);
            responder.start();
            var terminal = new Terminal(InputStream.nullInputStream(), discard, discard, false);
            Map<String, String> environment =
                    Map.of("ATTUNE_ENDPOINTS", "127.0.0.1:" + server.getLocalPort(), "ATTUNE_TOKEN", "training");
            for (String command : COMMANDS)
                AttuneCli.run(
                        command.split(" "), terminal, environment, Path.of("").toAbsolutePath());
        }
    }

    private static void respond(ServerSocket server) {
        while (!server.isClosed()) {
            try (Socket client = server.accept()) {
                var request =
                        new BufferedReader(new InputStreamReader(client.getInputStream(), StandardCharsets.UTF_8));
                String line = request.readLine();
                while (line != null && !line.isEmpty()) line = request.readLine();
                client.getOutputStream().write(RESPONSE.getBytes(StandardCharsets.UTF_8));
            } catch (IOException e) {
                if (!server.isClosed()) throw new UncheckedIOException(e);
            }
        }
    }
}
