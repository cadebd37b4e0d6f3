package dev.attune.storage.revisions;

/** The position of a record: a revision, and the record's number within it. */
record RecordPosition(long revision, int sub) implements Comparable<RecordPosition> {
    @Override
    public int compareTo(RecordPosition other) {
        int byRevision = Long.compare(revision, other.revision);
        return byRevision != 0 ? byRevision : Integer.compare(sub, other.sub);
    }
}
