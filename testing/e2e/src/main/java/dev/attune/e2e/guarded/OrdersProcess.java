package dev.attune.e2e.guarded;

import dev.attune.harness.process.ProcessLauncher;
import dev.attune.harness.process.RunningProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The sample Spring Boot service in a JVM of its own, on a free port of loopback. One thread at a time. */
public final class OrdersProcess implements AutoCloseable {
    /** Where its build leaves the service, from the folder of a module. */
    public static final Path BUILT = Path.of("../../examples/orders/target/service");

    private static final Pattern APPLIED = Pattern.compile("^applied (\\d+) (\\d+)\\n", Pattern.MULTILINE);
    private static final Duration START_TIMEOUT = Duration.ofMinutes(4);

    private final RunningProcess process;

    private OrdersProcess(RunningProcess process) {
        this.process = process;
    }

    /**
     * Where and as whom the service runs.
     *
     * @param service the folder that its build made
     * @param directory for its output and its local copies
     * @param endpoints of the centre, between commas
     * @param heapMegabytes its largest heap
     */
    public record Place(Path service, Path directory, String endpoints, String token, int heapMegabytes) {}

    /** Starts the service as application {@code orders}, from the folder that its build made. */
    public static OrdersProcess start(Path directory, String id, String endpoints, String token) throws IOException {
        return start(new Place(BUILT, directory, endpoints, token, 256), id, List.of());
    }

    /** Starts the service with further arguments. */
    public static OrdersProcess start(Place place, String id, List<String> further) throws IOException {
        Path service = place.service().toAbsolutePath().normalize();
        if (!Files.isDirectory(service)) throw new IOException("not built: " + service);
        return new OrdersProcess(ProcessLauncher.java(
                        ProcessLauncher.fastStart(place.heapMegabytes()),
                        service + "/*",
                        "dev.attune.examples.orders.OrdersApplication")
                .arguments(
                        "--server.port=0",
                        "--server.address=127.0.0.1",
                        "--attune.endpoints=" + place.endpoints(),
                        "--attune.instance.id=" + id,
                        "--attune.start.directory=" + place.directory().resolve("copies"),
                        "--orders.announce=true")
                .arguments(further)
                .environment("ATTUNE_TOKEN", place.token())
                .output(place.directory().resolve(id + ".log"))
                .start());
    }

    /** The port, once the service serves. */
    public int awaitPort() throws IOException, InterruptedException {
        return Integer.parseInt(process.awaitValue("ready ", START_TIMEOUT));
    }

    /**
     * When a release of its file last came into force, in milliseconds since 1970; nothing when it did not, or is no longer
     * the one in force.
     */
    OptionalLong inForceSince(long release) throws IOException {
        Matcher applied = APPLIED.matcher(process.output());
        long newest = 0;
        long micros = 0;
        while (applied.find()) {
            newest = Long.parseLong(applied.group(1));
            micros = Long.parseLong(applied.group(2));
        }
        return newest == release ? OptionalLong.of(micros / 1_000) : OptionalLong.empty();
    }

    boolean isAlive() {
        return process.isAlive();
    }

    @Override
    public void close() {
        process.kill();
    }
}
