package dev.attune.e2e.campaign.site;

import dev.attune.harness.process.SystemCommands;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;

/** A small library in C that is preloaded into a node, to move its wall clock and stall its fsyncs. */
public final class FaultLibrary {
    private final Path library;

    /** Compiles the library into {@code directory}. */
    public FaultLibrary(Path directory) throws IOException, InterruptedException {
        Path source = directory.resolve("faults.c");
        library = directory.resolve("faults.so");
        try (InputStream text = FaultLibrary.class.getResourceAsStream("faults.c")) {
            if (text == null) throw new IOException("faults.c: missing on the class path");
            Files.write(source, text.readAllBytes());
        }
        SystemCommands.run("cc", "-shared", "-fPIC", "-O2", "-o", library.toString(), source.toString(), "-ldl");
    }

    /** Returns the controls of one process, which are stored in {@code file}. No fault is active. */
    public Controls at(Path file) throws IOException {
        Files.write(file, new byte[2 * Long.BYTES]);
        return new Controls(file, Map.of("LD_PRELOAD", library.toString(), "CHAOS_FAULTS", file.toString()));
    }

    /**
     * The faults of one process.
     *
     * @param environment that puts a process under it
     */
    public record Controls(Path file, Map<String, String> environment) {
        /** Sets its clock so far after the machine's, at once. */
        void move(Duration offset) throws IOException {
            write(0, offset.toNanos());
        }

        public void stall(boolean stalled) throws IOException {
            write(Long.BYTES, stalled ? Long.MAX_VALUE : 0);
        }

        /** Makes each fsync take this much longer. */
        public void delaySyncs(Duration delay) throws IOException {
            write(Long.BYTES, delay.toMillis());
        }

        private void write(int position, long number) throws IOException {
            byte[] bytes = ByteBuffer.allocate(Long.BYTES)
                    .order(ByteOrder.nativeOrder())
                    .putLong(number)
                    .array();
            // In place: the process has the file mapped.
            try (var out = Files.newByteChannel(
                    file, java.nio.file.StandardOpenOption.CREATE, java.nio.file.StandardOpenOption.WRITE)) {
                out.position(position).write(ByteBuffer.wrap(bytes));
            }
        }
    }
}
