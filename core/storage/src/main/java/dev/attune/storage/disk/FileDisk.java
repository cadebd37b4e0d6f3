package dev.attune.storage.disk;

import dev.attune.model.os.DirectorySync;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.AsynchronousCloseException;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The real file system. */
public final class FileDisk implements Disk {
    private static final String LOCK_FILE = "LOCK";

    /**
     * The directories that this process has locked. The operating system releases a process's lock when the process
     * closes any descriptor of the file, so a second attempt must not even open it.
     */
    private static final Set<Object> HELD = ConcurrentHashMap.newKeySet();

    @Override
    public Closeable lock(Path directory) throws IOException {
        Files.createDirectories(directory);
        Object key = Files.readAttributes(directory, BasicFileAttributes.class).fileKey();
        Object held = key != null ? key : directory.toRealPath();
        if (!HELD.add(held)) throw inUse(directory);
        FileChannel channel = null;
        boolean done = false;
        try {
            channel =
                    FileChannel.open(directory.resolve(LOCK_FILE), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
            if (channel.tryLock() == null) throw inUse(directory);
            done = true;
            return new Held(held, channel);
        } finally {
            if (!done) {
                if (channel != null) channel.close();
                HELD.remove(held);
            }
        }
    }

    private static IOException inUse(Path directory) {
        return new IOException(directory + " is in use by another process or another instance in this one");
    }

    /** A directory lock, which closing releases. */
    private record Held(Object directory, FileChannel channel) implements Closeable {
        @Override
        public void close() throws IOException {
            // After the first close, another owner may hold the lock.
            if (!channel.isOpen()) return;
            try {
                channel.close();
            } finally {
                HELD.remove(directory);
            }
        }
    }

    @Override
    public List<String> list(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.map(file -> file.getFileName().toString()).toList();
        }
    }

    @Override
    public DiskFile create(Path file) throws IOException {
        return new ChannelFile(file, FileChannel.open(file, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE));
    }

    @Override
    public DiskFile open(Path file) throws IOException {
        return new ChannelFile(file, FileChannel.open(file, StandardOpenOption.WRITE));
    }

    @Override
    public void rename(Path from, Path to) throws IOException {
        Files.move(from, to, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    }

    @Override
    public void delete(Path file) throws IOException {
        Files.deleteIfExists(file);
    }

    @Override
    public void syncDirectory(Path directory) throws IOException {
        DirectorySync.fsync(directory);
    }

    /**
     * Reads use a separate channel. An interrupt closes a channel for all its users, and an interrupted reader must not
     * break the writer.
     */
    private static final class ChannelFile implements DiskFile {
        private final FileChannel writer;
        private final Object readerLock = new Object();
        private final Path path;
        private @Nullable FileChannel reader;
        private volatile boolean closed;

        ChannelFile(Path path, FileChannel writer) throws IOException {
            this.path = path;
            this.writer = writer;
            this.reader = FileChannel.open(path, StandardOpenOption.READ);
        }

        @Override
        public long size() throws IOException {
            return writer.size();
        }

        @Override
        public int read(ByteBuffer target, long position) throws IOException {
            boolean interrupted = Thread.interrupted();
            try {
                int start = target.position();
                while (true) {
                    try {
                        return readFully(reader(), target, position);
                    } catch (ClosedByInterruptException e) {
                        interrupted = Thread.interrupted() || interrupted;
                        target.position(start);
                    } catch (AsynchronousCloseException e) {
                        target.position(start);
                    }
                }
            } finally {
                if (interrupted) Thread.currentThread().interrupt();
            }
        }

        private static int readFully(FileChannel channel, ByteBuffer target, long position) throws IOException {
            int total = 0;
            while (target.hasRemaining()) {
                int count = channel.read(target, position + total);
                if (count < 0) break;
                total += count;
            }
            return total;
        }

        private FileChannel reader() throws IOException {
            synchronized (readerLock) {
                if (closed) throw new ClosedChannelException();
                FileChannel channel = reader;
                if (channel == null || !channel.isOpen()) {
                    channel = FileChannel.open(path, StandardOpenOption.READ);
                    reader = channel;
                }
                return channel;
            }
        }

        @Override
        public void write(ByteBuffer source, long position) throws IOException {
            long at = position;
            while (source.hasRemaining()) at += writer.write(source, at);
        }

        @Override
        public void force() throws IOException {
            writer.force(false);
        }

        @Override
        public void close() throws IOException {
            synchronized (readerLock) {
                closed = true;
                FileChannel channel = reader;
                if (channel != null) channel.close();
            }
            writer.close();
        }
    }
}
