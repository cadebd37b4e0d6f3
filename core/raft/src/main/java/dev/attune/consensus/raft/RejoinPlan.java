package dev.attune.consensus.raft;

import dev.attune.storage.disk.Disk;
import dev.attune.storage.disk.DiskFile;
import dev.attune.storage.disk.FileDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * The progress of a member that is rejoining. It is durable, so the member can resume after a restart at any point.
 *
 * @param wanted the role that the member should end up with
 */
record RejoinPlan(Step step, Part wanted) {
    private static final String NAME = "rejoin";
    private static final String TEMPORARY = NAME + ".tmp";

    /** The next step. */
    enum Step {
        /** The log is corrupt: stay out of the protocol until a membership without this member is committed. */
        LEAVING,
        /** The removal is committed: move the old files aside. */
        CLEARING,
        /** Replicate into new files until the member has the wanted role. */
        JOINING
    }

    /** A member's role in the membership. Wire-stable: the ordinal is the wire number. */
    enum Part {
        /** Not a member. */
        NONE,
        LEARNER,
        VOTER
    }

    /** Returns the plan in {@code directory}; null if there is none. A corrupt plan starts again at the first step. */
    static @Nullable RejoinPlan read(Path directory) throws IOException {
        Path file = directory.resolve(NAME);
        if (!Files.exists(file)) return null;
        String[] words =
                Files.readString(file, StandardCharsets.ISO_8859_1).strip().split(" ", 3);
        try {
            if (words.length == 3 && words[2].equals(check(words[0], words[1])))
                return new RejoinPlan(Step.valueOf(words[0]), Part.valueOf(words[1]));
        } catch (IllegalArgumentException e) {
            // An unknown name counts as corruption too.
        }
        return new RejoinPlan(Step.LEAVING, Part.NONE);
    }

    /** Returns once the plan is durable. */
    void write(Path directory) throws IOException {
        Disk disk = new FileDisk();
        Path temporary = directory.resolve(TEMPORARY);
        disk.delete(temporary);
        String text = step + " " + wanted + " " + check(step.name(), wanted.name()) + "\n";
        try (DiskFile file = disk.create(temporary)) {
            file.write(ByteBuffer.wrap(text.getBytes(StandardCharsets.ISO_8859_1)), 0);
            file.force();
        }
        disk.rename(temporary, directory.resolve(NAME));
        disk.syncDirectory(directory);
    }

    /** Deletes the plan durably. */
    static void delete(Path directory) throws IOException {
        Disk disk = new FileDisk();
        disk.delete(directory.resolve(NAME));
        disk.syncDirectory(directory);
    }

    private static String check(String step, String wanted) {
        CRC32C crc = new CRC32C();
        crc.update((step + " " + wanted).getBytes(StandardCharsets.ISO_8859_1));
        return Long.toHexString(crc.getValue());
    }
}
