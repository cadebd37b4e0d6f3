package dev.attune.client.session;

import dev.attune.model.RequestId;
import java.util.Arrays;

/**
 * Issues the request ids of one client, and tracks the lowest id that still awaits a response (guarantee G4).
 * Thread-safe.
 */
public final class RequestIds {
    private final long clientId;
    private long next = 1;
    private long low = 1;
    /** Bit (s mod size) is set when sequence s at or above {@code low} was answered. Invariant: next - low <= size. */
    private long[] answered = new long[64];

    /** @param clientId random, not 0 */
    public RequestIds(long clientId) {
        this.clientId = clientId;
    }

    public synchronized RequestId begin() {
        if (next - low >= (long) answered.length * Long.SIZE) grow();
        return new RequestId(clientId, next++, low);
    }

    /** Records that the request {@code id} is complete and will never be retried. */
    public synchronized void end(RequestId id) {
        long sequence = id.sequence();
        if (sequence < low || sequence >= next) return;
        answered[word(sequence)] |= 1L << sequence;
        while (low < next && (answered[word(low)] & (1L << low)) != 0) {
            answered[word(low)] &= ~(1L << low);
            low++;
        }
    }

    private int word(long sequence) {
        return (int) (sequence >>> 6) & (answered.length - 1);
    }

    private void grow() {
        long[] old = answered;
        answered = new long[old.length * 2];
        // Move each bit to its word in the larger ring. One word of the old ring may cover two ranges of sequences.
        for (long sequence = low; sequence < next; sequence++) {
            long bit = old[(int) (sequence >>> 6) & (old.length - 1)] & (1L << sequence);
            answered[word(sequence)] |= bit;
        }
        Arrays.fill(old, 0);
    }
}
