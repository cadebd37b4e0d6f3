package dev.attune.storage.snapshot;

/**
 * Identifies the state that a snapshot contains.
 *
 * @param clusterId the cluster in which it was taken; at most 256 characters
 * @param index the index of the last log entry that it includes
 * @param term that entry's term
 */
public record SnapshotHeader(String clusterId, long index, long term) {
    public SnapshotHeader {
        if (clusterId.length() > 256) {
            throw new IllegalArgumentException("clusterId: " + clusterId.length() + " characters (expected: <= 256)");
        }
        if (index < 0) throw new IllegalArgumentException("index: " + index + " (expected: >= 0)");
        if (term < 0) throw new IllegalArgumentException("term: " + term + " (expected: >= 0)");
    }
}
