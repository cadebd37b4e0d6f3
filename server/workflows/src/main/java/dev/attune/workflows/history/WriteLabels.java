package dev.attune.workflows.history;

import dev.attune.config.audit.AuditLink;
import dev.attune.config.audit.AuditRecord;
import dev.attune.config.audit.AuditTexts;
import dev.attune.config.audit.WriteRecord;
import dev.attune.config.audit.WriteResult;
import dev.attune.model.config.Coordinate;
import dev.attune.services.base.audit.AuditIndex;
import dev.attune.services.base.keyspace.StoreView;
import dev.attune.services.delivery.OpenWrites;
import dev.attune.services.files.outcomes.WriteResults;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The labels by which the {@link AuditIndex} finds the writes of an environment, an application or a file. */
public final class WriteLabels {
    private static final String TUNED = " tuned";
    private static final String ROLLED_OUT = " rolled out";
    private static final String UNDECIDED = " undecided";

    private WriteLabels() {}

    /** Creates the index that all services on one keyspace share. */
    public static AuditIndex createIndex() {
        return new AuditIndex(WriteLabels::listLabels);
    }

    /** Returns the labels of the writes that a history may show. */
    static Set<String> select(HistoryQuery query, Set<Coordinate> imported) {
        if (query.application().isEmpty()) return Set.of(query.environment());
        String application = query.environment() + "/" + query.application();
        if (!query.file().isEmpty())
            return Set.of(application + "/" + query.file(), application + "/" + query.file() + TUNED);
        Set<String> labels = new HashSet<>(List.of(application, query.environment() + UNDECIDED));
        for (Coordinate each : imported) labels.addAll(List.of(ofFile(each), ofFile(each) + TUNED));
        return labels;
    }

    /** Returns the label of a file's writes in all overlays, without its tuning steps. */
    static String ofFile(Coordinate file) {
        return file.environment() + "/" + file.application() + "/" + file.file();
    }

    /** Returns the label of those of a file's writes that may have started a rollout. */
    static String ofRollouts(Coordinate file) {
        return ofFile(file) + ROLLED_OUT;
    }

    /** The records of a transaction together must name every file that {@link AuditedWrite#read} finds. */
    private static Set<String> listLabels(StoreView view, AuditLink link) {
        Set<String> labels = new HashSet<>();
        WriteRecord write = link.record().write();
        for (WriteRecord.Edit each : listEdits(view, link.record())) {
            Coordinate file = each.file();
            labels.add(file.environment());
            labels.add(file.environment() + "/" + file.application());
            labels.add(ofFile(file) + (each.action() == WriteRecord.Action.TUNING ? TUNED : ""));
            if (write == null || write.rollout() > 0) labels.add(ofRollouts(file));
        }
        if (write != null && write.awaited()) labels.addAll(listReached(view, write, link.revision()));
        return labels;
    }

    private static List<WriteRecord.Edit> listEdits(StoreView view, AuditRecord record) {
        WriteRecord write = record.write();
        if (write != null && write.files() != null) return write.files();
        List<WriteRecord.Edit> named = AuditTexts.listEdits(record);
        if (!named.isEmpty()) return named;
        if (write != null && !write.change().isEmpty())
            return EarlierWrites.listChangeEdits(view, write.environment(), write.change());
        if (!record.action().equals("change.release")) return List.of();
        String[] change = record.target().split("/", 2);
        return EarlierWrites.listChangeEdits(view, change[0], change[1]);
    }

    /** Returns the applications whose instances got a write. Until its outcome is decided, that can be any application. */
    private static List<String> listReached(StoreView view, WriteRecord write, long revision) {
        String environment = write.environment();
        Optional<WriteResult> result = WriteResults.read(view, environment, revision, 0);
        boolean undecided = result.map(each -> each.outcome() == WriteResult.Outcome.IN_PROGRESS)
                .orElseGet(() -> write.rollout() > 0
                        || view.range(OpenWrites.toRange(environment)).stream()
                                .anyMatch(each -> each.createRevision() == revision));
        if (undecided) return List.of(environment + UNDECIDED);
        return result.stream()
                .flatMap(each -> each.applications().stream())
                .map(each -> environment + "/" + each)
                .toList();
    }
}
