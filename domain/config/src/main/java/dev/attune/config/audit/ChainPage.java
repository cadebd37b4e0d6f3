package dev.attune.config.audit;

import dev.attune.config.record.Digits;
import dev.attune.model.Bytes;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.Operation;
import dev.attune.model.kv.SystemKeys;
import dev.attune.model.wire.Decoder;
import dev.attune.model.wire.Encoder;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;

/**
 * Consecutive links of the audit chain, as format 5 stores them. A page has only the ids and hashes of their records, which stay under the keys
 * that their transactions wrote.
 *
 * @param first the number of the first link
 * @param previous the hash of the link before that; empty for none
 */
public record ChainPage(long first, String previous, List<Entry> entries) {
    // A page is written again until it is full. Smaller pages would need more keys, and so more heap.
    private static final int LINKS_MAX = 16;
    private static final String FOLDER = "audit/page/";

    public ChainPage {
        entries = List.copyOf(entries);
    }

    /** The id of a record, and the hash of its link. */
    public record Entry(String id, String hash) {}

    /** Returns the store key of the page that has the link with this number. */
    public static Bytes key(long number) {
        return SystemKeys.of(FOLDER + Digits.padded(number / LINKS_MAX, 19));
    }

    /** Returns the key range of the pages that have a link with {@code from <= number < to}. */
    public static KeyRange range(long from, long to) {
        return new KeyRange(key(from), key(to - 1 + LINKS_MAX));
    }

    /** Returns the key range of the pages whose links all have lower numbers. */
    public static KeyRange before(long number) {
        return new KeyRange(key(0), key(number));
    }

    /** Returns the hash of the link before an entry. */
    public String findPrevious(int index) {
        return index == 0 ? previous : entries.get(index - 1).hash();
    }

    /** Returns the writes that add links after the last one, to this page and to new ones. */
    public List<Operation> append(List<Entry> added) {
        ChainPage all = new ChainPage(
                first, previous, Stream.concat(entries.stream(), added.stream()).toList());
        List<Operation> writes = new ArrayList<>();
        int from = 0;
        while (from < all.entries.size()) {
            int to = Math.min(all.entries.size(), from + LINKS_MAX - Math.floorMod(first + from, LINKS_MAX));
            ChainPage page = new ChainPage(first + from, all.findPrevious(from), all.entries.subList(from, to));
            writes.add(Operation.Put.of(key(page.first), page.encode()));
            from = to;
        }
        return writes;
    }

    public Bytes encode() {
        HexFormat hex = HexFormat.of();
        Encoder out = new Encoder(64 + 80 * entries.size())
                .varint(first)
                .bytes(hex.parseHex(previous))
                .varint(entries.size());
        for (Entry each : entries) out.text(each.id()).bytes(hex.parseHex(each.hash()));
        return out.toBytes();
    }

    public static ChainPage decode(Bytes stored) {
        HexFormat hex = HexFormat.of();
        Decoder in = new Decoder(stored);
        long first = in.varint();
        String previous = hex.formatHex(in.byteArray());
        List<Entry> entries = new ArrayList<>();
        for (int left = in.count(2); left > 0; left--) entries.add(new Entry(in.text(), hex.formatHex(in.byteArray())));
        return new ChainPage(first, previous, entries);
    }
}
