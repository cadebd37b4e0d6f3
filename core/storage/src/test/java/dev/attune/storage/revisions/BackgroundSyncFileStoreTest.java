package dev.attune.storage.revisions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.attune.storage.disk.LargeFileOutput;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Path;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.h2.mvstore.MVStore;
import org.h2.store.fs.FileBaseDefault;
import org.h2.store.fs.FilePath;
import org.h2.store.fs.FilePathWrapper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class BackgroundSyncFileStoreTest {
    private static final Semaphore SYNCS = new Semaphore(0);
    private static volatile boolean failsOnce;

    private final BackgroundSyncFileStore file = new BackgroundSyncFileStore(1);
    private MVStore store;

    @BeforeEach
    void open(@TempDir Path directory) {
        FilePath.register(new ObservedPath());
        file.open("observed:" + directory.resolve("file"), false, null);
        store = new MVStore.Builder().adoptFileStore(file).autoCommitDisabled().open();
        SYNCS.drainPermits();
    }

    @AfterEach
    void close() {
        store.closeImmediately();
    }

    @Test
    void file_isSyncedOnlyAfterAStepOfWrites() throws InterruptedException {
        write(LargeFileOutput.STEP_BYTES / 2);
        file.sync();
        assertThat(SYNCS.availablePermits()).isZero();

        write(LargeFileOutput.STEP_BYTES / 2);

        assertThat(SYNCS.tryAcquire(1, TimeUnit.MINUTES)).isTrue();
    }

    @Test
    void failureInTheBackground_failsTheNextSyncAndWrite() throws InterruptedException {
        failsOnce = true;
        write(LargeFileOutput.STEP_BYTES);
        assertThat(SYNCS.tryAcquire(1, TimeUnit.MINUTES)).isTrue();

        assertThatThrownBy(() -> file.runDurably(file::sync)).hasRootCauseMessage("lost");
        assertThatThrownBy(() -> write(1)).hasRootCauseMessage("lost");
    }

    private void write(int bytes) {
        store.openMap("values").put(store.getCurrentVersion(), new byte[bytes]);
        store.commit();
    }

    /** The library creates this class by reflection. */
    public static final class ObservedPath extends FilePathWrapper {
        @Override
        public String getScheme() {
            return "observed";
        }

        @Override
        public FileChannel open(String mode) throws IOException {
            return new ObservedFile(super.open(mode));
        }
    }

    private static final class ObservedFile extends FileBaseDefault {
        private final FileChannel channel;

        ObservedFile(FileChannel channel) {
            this.channel = channel;
        }

        @Override
        public void force(boolean metaData) throws IOException {
            boolean fails = failsOnce;
            failsOnce = false;
            SYNCS.release();
            if (fails) throw new IOException("lost");
        }

        @Override
        public synchronized int read(ByteBuffer target, long position) throws IOException {
            return channel.read(target, position);
        }

        @Override
        public synchronized int write(ByteBuffer source, long position) throws IOException {
            return channel.write(source, position);
        }

        @Override
        public long size() throws IOException {
            return channel.size();
        }

        @Override
        public FileLock tryLock(long position, long size, boolean shared) throws IOException {
            return channel.tryLock(position, size, shared);
        }

        @Override
        protected void implTruncate(long size) throws IOException {
            channel.truncate(size);
        }

        @Override
        protected void implCloseChannel() throws IOException {
            channel.close();
        }
    }
}
