package dev.attune.storage.revisions;

import dev.attune.model.Bytes;
import java.util.zip.CRC32C;

/**
 * A stored record with a checksum over its position and bytes, because MVStore does not checksum the content of pages.
 */
record CheckedRecord(int check, Bytes bytes) {
    static CheckedRecord of(long revision, int sub, Bytes bytes) {
        return new CheckedRecord(checkOf(revision, sub, bytes), bytes);
    }

    /** Returns the bytes, after verifying the checksum for this position. */
    Bytes at(long revision, int sub) {
        if (checkOf(revision, sub, bytes) != check) {
            throw new DamagedStoreException("the record at revision " + revision + "." + sub + " is damaged", null);
        }
        return bytes;
    }

    private static int checkOf(long revision, int sub, Bytes bytes) {
        CRC32C crc = new CRC32C();
        for (int shift = 56; shift >= 0; shift -= 8) crc.update((int) (revision >>> shift));
        for (int shift = 24; shift >= 0; shift -= 8) crc.update(sub >>> shift);
        crc.update(bytes.unsafeArray());
        return (int) crc.getValue();
    }
}
