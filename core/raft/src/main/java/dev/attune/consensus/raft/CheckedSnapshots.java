package dev.attune.consensus.raft;

import com.alipay.sofa.jraft.entity.RaftOutter.SnapshotMeta;
import com.alipay.sofa.jraft.option.RaftOptions;
import com.alipay.sofa.jraft.storage.snapshot.SnapshotWriter;
import com.alipay.sofa.jraft.storage.snapshot.local.LocalSnapshotStorage;
import com.alipay.sofa.jraft.storage.snapshot.local.LocalSnapshotWriter;
import dev.attune.storage.disk.FileDisk;
import dev.attune.storage.snapshot.CheckedSnapshotReader;
import dev.attune.storage.snapshot.DamagedSnapshotException;
import dev.attune.storage.snapshot.SnapshotFiles;
import dev.attune.storage.snapshot.SnapshotHeader;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The library's snapshot directories, with a second copy of each snapshot's metadata (index, term, members) in our
 * checksummed format. The library's own copy has no checksum, so a flipped bit could change the voters (G7).
 */
final class CheckedSnapshots extends LocalSnapshotStorage {
    private static final String NOTE = "members";

    private final RaftOptions options;

    CheckedSnapshots(String path, @Nullable String temporary, RaftOptions options) {
        super(path, temporary, options);
        this.options = options;
    }

    @Override
    public @Nullable SnapshotWriter create() {
        return create(true);
    }

    @Override
    public @Nullable SnapshotWriter create(boolean fromEmpty) {
        SnapshotWriter plain = super.create(fromEmpty);
        if (plain == null) return null;
        NotingWriter writer = new NotingWriter(plain.getPath(), this, options);
        return writer.init(null) ? writer : null;
    }

    /** Refuses a snapshot whose metadata differs from the checksummed copy. */
    static void check(String directory, SnapshotMeta meta) throws IOException {
        Path file = Path.of(directory, NOTE);
        try (CheckedSnapshotReader note = SnapshotFiles.read(new FileDisk(), file)) {
            if (Arrays.equals(note.readAllBytes(), meta.toByteArray())) return;
        } catch (NoSuchFileException e) {
            throw new DamagedSnapshotException("snapshot " + directory + " refused: who its members are is missing");
        }
        throw new DamagedSnapshotException("snapshot " + directory + " refused: index, term or members were changed");
    }

    private static final class NotingWriter extends LocalSnapshotWriter {
        NotingWriter(String path, LocalSnapshotStorage storage, RaftOptions options) {
            super(path, storage, options);
        }

        @Override
        public boolean saveMeta(SnapshotMeta meta) {
            // A snapshot that is being fetched has no files yet. The checksummed copy is fetched with it.
            if (listFiles().isEmpty()) return super.saveMeta(meta);
            try {
                SnapshotFiles.write(
                        new FileDisk(),
                        Path.of(getPath(), NOTE),
                        new SnapshotHeader("", meta.getLastIncludedIndex(), meta.getLastIncludedTerm()),
                        out -> out.write(meta.toByteArray()));
            } catch (IOException e) {
                return false;
            }
            return addFile(NOTE) && super.saveMeta(meta);
        }
    }
}
