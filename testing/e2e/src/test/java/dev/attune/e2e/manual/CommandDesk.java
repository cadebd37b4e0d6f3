package dev.attune.e2e.manual;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.attune.cli.AttuneCli;
import dev.attune.cli.output.Terminal;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;

/** Runs the commands of {@code attune.sh} in one JVM, which saves a JVM start for each. */
final class CommandDesk {
    private static final int OK = 200;

    private CommandDesk() {}

    /** Listens on the given port. Commands run in the working directory of this process. */
    public static void main(String[] arguments) throws IOException {
        HttpServer server = HttpServer.create(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), Integer.parseInt(arguments[0])), 0);
        server.createContext("/", CommandDesk::run);
        server.setExecutor(Executors.newCachedThreadPool());
        server.start();
        System.out.println("ready");
    }

    private static void run(HttpExchange exchange) throws IOException {
        List<String> arguments = new ArrayList<>(decoded(exchange, "Arguments"));
        // The default timeout of 10 seconds is too short for a new node on a busy machine.
        if (!arguments.contains("--timeout")) arguments.addAll(0, List.of("--timeout", "120"));
        Map<String, String> variables = new HashMap<>();
        for (String each : decoded(exchange, "Variables")) {
            String[] parts = each.split("=", 2);
            variables.put(parts[0], parts[1]);
        }
        var input = new ByteArrayInputStream(exchange.getRequestBody().readAllBytes());
        Queue<String> replay = new ConcurrentLinkedQueue<>();
        int exit = AttuneCli.run(
                arguments.toArray(String[]::new),
                new Terminal(input, record(replay, 1), record(replay, 2), false),
                variables,
                Path.of("").toAbsolutePath());
        exchange.sendResponseHeaders(OK, 0);
        exchange.getResponseBody().write((String.join("", replay) + "exit " + exit).getBytes(StandardCharsets.UTF_8));
        exchange.close();
    }

    /** Returns a stream that appends shell commands, which write the same bytes to a file descriptor. */
    private static PrintStream record(Queue<String> replay, int descriptor) {
        HexFormat escapes = HexFormat.of().withPrefix("\\x");
        var stream = new OutputStream() {
            @Override
            public void write(int value) {
                write(new byte[] {(byte) value}, 0, 1);
            }

            @Override
            public void write(byte[] bytes, int offset, int length) {
                replay.add("printf '" + escapes.formatHex(bytes, offset, offset + length) + "' >&" + descriptor + "\n");
            }
        };
        return new PrintStream(stream, true, StandardCharsets.UTF_8);
    }

    private static List<String> decoded(HttpExchange exchange, String header) {
        byte[] bytes = Base64.getDecoder().decode(exchange.getRequestHeaders().getFirst(header));
        String text = new String(bytes, StandardCharsets.UTF_8);
        return text.isEmpty()
                ? List.of()
                : List.of(text.substring(0, text.length() - 1).split("\0", -1));
    }
}
