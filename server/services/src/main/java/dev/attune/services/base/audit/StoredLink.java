package dev.attune.services.base.audit;

import dev.attune.config.audit.AuditLink;
import dev.attune.config.audit.AuditRecord;
import dev.attune.config.audit.ChainPage;
import dev.attune.model.kv.KeyValue;
import dev.attune.services.base.keyspace.StoreView;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A link of the audit chain in one of its two stored forms. It is decoded only on demand. */
sealed interface StoredLink {
    /** Returns the key that has the JSON of its record. */
    KeyValue stored();

    AuditLink decode();

    /** Returns whether the hash matches the rest of the link. */
    boolean isIntact();

    /** Reads the links with {@code from <= number < to}, oldest first. A link whose record is gone is left out. */
    static List<StoredLink> read(StoreView view, long from, long to) {
        List<StoredLink> links = new ArrayList<>();
        for (KeyValue each : view.range(AuditLink.range(from, to))) links.add(new Copied(each));
        for (KeyValue each : view.range(ChainPage.range(from, to))) {
            ChainPage page = ChainPage.decode(each.value());
            int start = (int) Math.max(0, from - page.first());
            List<@Nullable KeyValue> records = view.getAll(page.entries().stream()
                    .limit(Math.max(0, to - page.first()))
                    .skip(start)
                    .map(entry -> AuditRecord.key(entry.id()))
                    .toList());
            for (int i = 0; i < records.size(); i++) {
                KeyValue record = records.get(i);
                if (record != null) links.add(new Paged(record, page, start + i));
            }
        }
        return links;
    }

    /** A link from before format 5, which contains its record. */
    record Copied(KeyValue stored) implements StoredLink {
        @Override
        public AuditLink decode() {
            return AuditLink.decode(stored.value());
        }

        @Override
        public boolean isIntact() {
            AuditLink link = decode();
            return link.equals(AuditLink.after(link.previous(), link.number(), link.revision(), link.record()));
        }
    }

    /** A record and its entry in a page. */
    record Paged(KeyValue stored, ChainPage page, int index) implements StoredLink {
        @Override
        public AuditLink decode() {
            return new AuditLink(
                    page.first() + index,
                    stored.createRevision(),
                    page.findPrevious(index),
                    page.entries().get(index).hash(),
                    AuditRecord.decode(stored.value()));
        }

        @Override
        public boolean isIntact() {
            String hash = AuditLink.computeHash(
                    page.findPrevious(index), page.first() + index, stored.createRevision(), stored.value());
            return hash.equals(page.entries().get(index).hash());
        }
    }
}
