package dev.attune.consensus.bootstrap;

import dev.attune.consensus.MemberId;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * One member's durable record of the disk id that each peer first reported. A member whose data predates this registry
 * has none, and treats every disk as a replacement.
 *
 * @param disk a random id, generated when this member's disk was empty; never 0
 * @param begun whether this member may have voted
 */
public record PeerDiskRegistry(long disk, boolean begun, SortedMap<MemberId, Note> notes) {
    /** The disk id of a member without a registry. Whatever id it reports later, it may have had another disk. */
    public static final long UNKNOWN = 0;

    /**
     * The recorded disk of one peer.
     *
     * @param together whether this member had not voted when it recorded the disk
     */
    public record Note(long disk, boolean together) {}

    public PeerDiskRegistry {
        if (disk == UNKNOWN) throw new IllegalArgumentException("disk: 0 (expected: another number)");
        notes = Collections.unmodifiableSortedMap(new TreeMap<>(notes));
    }

    /** Returns the registry for an empty disk. */
    public static PeerDiskRegistry ofNew(long disk) {
        return new PeerDiskRegistry(disk == UNKNOWN ? 1 : disk, false, new TreeMap<>());
    }

    /** Returns a registry that includes a member's disk. An existing entry is never replaced. */
    public PeerDiskRegistry meet(MemberId member, long itsDisk) {
        if (notes.containsKey(member)) return this;
        SortedMap<MemberId, Note> more = new TreeMap<>(notes);
        more.put(member, new Note(itsDisk, !begun));
        return new PeerDiskRegistry(disk, begun, more);
    }

    /**
     * Returns the response for a member that {@link #meet} has recorded. Send it only after the registry is durable.
     */
    public DiskIdResponse answer(MemberId member, long itsDisk) {
        Note note = notes.get(member);
        if (note == null || note.disk != itsDisk || itsDisk == UNKNOWN) return DiskIdResponse.OTHER_DISK;
        return note.together ? DiskIdResponse.TOGETHER : DiskIdResponse.NOTED;
    }

    /** Returns this registry for a member that votes from now on. */
    public PeerDiskRegistry asBegun() {
        return new PeerDiskRegistry(disk, true, notes);
    }

    /** Returns this registry for a member that has learned that it voted before, on another disk. */
    public PeerDiskRegistry asReturned() {
        SortedMap<MemberId, Note> later = new TreeMap<>();
        notes.forEach((member, note) -> later.put(member, new Note(note.disk, false)));
        return new PeerDiskRegistry(disk, true, later);
    }

    /** Returns the text form: one line for this member, one for each peer, and a checksum. */
    public String write() {
        StringBuilder text = new StringBuilder();
        text.append(begun ? "begun " : "new ").append(Long.toHexString(disk)).append('\n');
        notes.forEach((member, note) -> text.append(member)
                .append(note.together ? " together " : " later ")
                .append(Long.toHexString(note.disk))
                .append('\n'));
        return text + "check " + check(text.toString()) + "\n";
    }

    /** Parses the output of {@link #write}. Returns null if it is corrupt, which counts as having no registry. */
    public static @Nullable PeerDiskRegistry read(String text) {
        int last = text.lastIndexOf("check ");
        if (last < 0 || !text.substring(last).equals("check " + check(text.substring(0, last)) + "\n")) return null;
        String[] lines = text.substring(0, last).split("\n");
        SortedMap<MemberId, Note> notes = new TreeMap<>();
        for (int i = 1; i < lines.length; i++) {
            String[] words = lines[i].split(" ");
            notes.put(new MemberId(words[0]), new Note(disk(words[2]), words[1].equals("together")));
        }
        String[] own = lines[0].split(" ");
        return new PeerDiskRegistry(disk(own[1]), own[0].equals("begun"), notes);
    }

    private static long disk(String hex) {
        return Long.parseUnsignedLong(hex, 16);
    }

    private static String check(String text) {
        CRC32C crc = new CRC32C();
        crc.update(text.getBytes(StandardCharsets.UTF_8));
        return Long.toHexString(crc.getValue());
    }
}
