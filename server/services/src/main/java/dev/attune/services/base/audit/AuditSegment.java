package dev.attune.services.base.audit;

import dev.attune.config.audit.AuditLink;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;

/** The revisions, times and labels of consecutive links of the audit chain. Immutable. */
final class AuditSegment {
    static final int LINKS = 256;

    private final long start;
    // Both have 0 for a link that is not retained.
    private final long[] revisions;
    private final long[] millis;
    // Sorted. Each has the hash of a label in its high bits, and the offset of a link in the others.
    private final int[] postings;

    /** Creates an empty segment. */
    AuditSegment(long start) {
        this(start, new long[0], new long[0], new int[0]);
    }

    private AuditSegment(long start, long[] revisions, long[] millis, int[] postings) {
        this.start = start;
        this.revisions = revisions;
        this.millis = millis;
        this.postings = postings;
    }

    /** Returns the first number of the segment that has a link. */
    static long findStart(long number) {
        return number - number % LINKS;
    }

    static int[] hash(Set<String> labels) {
        return labels.stream().mapToInt(each -> each.hashCode() * LINKS).toArray();
    }

    /** Returns the number of the first link that is not indexed. */
    long end() {
        return start + revisions.length;
    }

    /** Returns a copy that also has the links from {@link #end} up to a new end. */
    AuditSegment extend(long newEnd, List<AuditLink> links, Function<AuditLink, Set<String>> labels) {
        long[] allRevisions = Arrays.copyOf(revisions, (int) (newEnd - start));
        long[] allMillis = Arrays.copyOf(millis, allRevisions.length);
        IntStream.Builder added = IntStream.builder();
        for (AuditLink link : links) {
            int offset = (int) (link.number() - start);
            allRevisions[offset] = link.revision();
            allMillis[offset] = link.record().timeMillis();
            for (int hash : hash(labels.apply(link))) added.add(hash + offset);
        }
        return new AuditSegment(
                start,
                allRevisions,
                allMillis,
                IntStream.concat(Arrays.stream(postings), added.build())
                        .sorted()
                        .toArray());
    }

    long revision(long number) {
        return revisions[(int) (number - start)];
    }

    long timeMillis(long number) {
        return millis[(int) (number - start)];
    }

    /** Returns whether the segment is full, and all of its links are older than a time. */
    boolean endsBefore(long timeMillis) {
        for (long each : millis) if (each >= timeMillis) return false;
        return millis.length == LINKS;
    }

    /** Returns the highest number up to {@code last} whose link may have one of the labels; 0 for none. */
    long findLast(int[] hashes, long last) {
        long found = 0;
        for (int hash : hashes) {
            int position = Arrays.binarySearch(postings, hash + (int) (last - start));
            if (position < 0) position = -position - 2;
            if (position >= 0 && postings[position] >= hash) found = Math.max(found, start + postings[position] - hash);
        }
        return found;
    }
}
