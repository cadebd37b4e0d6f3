package dev.attune.client;

import dev.attune.model.Bytes;
import dev.attune.model.config.Digests;
import dev.attune.model.os.LocalHostName;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.jspecify.annotations.Nullable;

/** An instance id that stays the same after a restart, and the address of this host. */
public final class HostIdentity {
    private static final int SLOTS_MAX = 256;
    private static final int HOST_LENGTH_MAX = 100;

    private HostIdentity() {}

    /** An instance id that no other process on this host has until the reservation is closed. */
    public record Reservation(String id, @Nullable FileChannel lock) implements AutoCloseable {
        @Override
        public void close() throws IOException {
            if (lock != null) lock.close();
        }
    }

    /** Returns the host name as a valid instance id. */
    public static String hostName() {
        String name;
        try {
            // Reading the file avoids a DNS query.
            Path kernel = Path.of("/proc/sys/kernel/hostname");
            name = Files.isReadable(kernel) ? Files.readAllLines(kernel).get(0) : LocalHostName.read();
        } catch (IOException e) {
            name = "localhost";
        }
        String valid = name.replaceAll("[^A-Za-z0-9._-]|\\.\\.+", "-");
        return valid.isEmpty() ? "localhost" : valid.substring(0, Math.min(valid.length(), HOST_LENGTH_MAX));
    }

    /**
     * Reserves the first free id of {@code HOST}, {@code HOST:2}, {@code HOST:3} for an application. A restarted process
     * gets its id again, and two processes on one host are two instances.
     */
    public static Reservation reserve(Path lockDirectory, String application) {
        String host = hostName();
        String stem = "attune-" + Digests.sha256(Bytes.utf8(application)).substring(0, 16) + "-";
        String launch = describeLaunch();
        // The slot of this process's predecessor comes first, because a lower slot may be free as well.
        for (boolean sameLaunch : new boolean[] {true, false}) {
            for (int slot = 1; slot <= SLOTS_MAX; slot++) {
                Path file = lockDirectory.resolve(stem + slot + ".lock");
                if (sameLaunch && !Files.exists(file)) break;
                FileChannel lock = tryLock(file, launch, sameLaunch);
                if (lock != null) return new Reservation(slot == 1 ? host : host + ":" + slot, lock);
            }
        }
        // The directory is read-only, as in many containers, which have their own host name.
        return new Reservation(host, null);
    }

    /** Returns a digest of how this process was started. A supervisor starts its successor in the same way. */
    private static String describeLaunch() {
        ProcessHandle self = ProcessHandle.current();
        return Digests.sha256(Bytes.utf8(self.parent().map(ProcessHandle::pid) + " "
                + self.info().commandLine() + " " + Path.of("").toAbsolutePath()));
    }

    private static @Nullable FileChannel tryLock(Path file, String launch, boolean onlySameLaunch) {
        try {
            FileChannel channel = FileChannel.open(
                    file,
                    StandardOpenOption.CREATE,
                    StandardOpenOption.READ,
                    StandardOpenOption.WRITE,
                    LinkOption.NOFOLLOW_LINKS);
            boolean kept = false;
            try {
                ByteBuffer own = StandardCharsets.US_ASCII.encode(launch);
                ByteBuffer stored = ByteBuffer.allocate(own.remaining());
                channel.read(stored, 0);
                if ((onlySameLaunch && !stored.flip().equals(own)) || channel.tryLock() == null) return null;
                channel.write(own, 0);
                kept = true;
                return channel;
            } finally {
                if (!kept) channel.close();
            }
        } catch (IOException | OverlappingFileLockException e) {
            return null;
        }
    }

    /** Returns the address of this host on the route to a node; empty if there is no route. Sends no packet. */
    public static String addressTowards(URI node) {
        try (var socket = new java.net.DatagramSocket()) {
            socket.connect(InetAddress.getByName(node.getHost()), Math.max(1, node.getPort()));
            InetAddress local = socket.getLocalAddress();
            return local.isAnyLocalAddress() ? "" : local.getHostAddress().replaceFirst("%.*", "");
        } catch (IOException | UncheckedIOException e) {
            return "";
        }
    }
}
