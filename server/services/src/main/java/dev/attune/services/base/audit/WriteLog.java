package dev.attune.services.base.audit;

import dev.attune.config.audit.AuditRecord;
import dev.attune.config.audit.WriteRecord;
import dev.attune.model.config.Coordinate;
import dev.attune.model.kv.KeyValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Logs one line for the outcome of each write. */
public final class WriteLog {
    // SLF4J's adapter would take a stack trace for each line.
    private static final System.Logger LOG = System.getLogger(WriteLog.class.getName());
    private static final Pattern CONTROL = Pattern.compile("\\p{Cntrl}");
    private static final int FILES_MAX = 5;

    private WriteLog() {}

    /** The only parameter of a log record that stands for several lines, which a node writes with one system call. */
    public record Lines(List<String> messages) {
        @Override
        public String toString() {
            return String.join("\n", messages);
        }
    }

    public static void log(String outcome, String author, String files, String reason) {
        LOG.log(
                System.Logger.Level.INFO,
                toLine(
                        outcome,
                        author,
                        files,
                        CONTROL.matcher(reason.replace('"', '\'')).replaceAll(" ")));
    }

    private static String toLine(String outcome, String author, String files, String reason) {
        return String.join(
                "", "event=write-", outcome, " author=", author, " files=", files, " reason=\"", reason, "\"");
    }

    /** Logs the writes that asked no instance. This happens when their records are appended to the chain, so that no writer waits for the log. */
    static void logUnchecked(List<KeyValue> records) {
        List<String> lines = new ArrayList<>();
        for (KeyValue each : records) {
            if (!AuditRecord.hasUncheckedWrite(each.value())) continue;
            AuditRecord.findSingleRelease(each.value())
                    .map(release -> describeUnchecked(release.who(), release.file()))
                    .or(() -> describeUnchecked(AuditRecord.decode(each.value())))
                    .ifPresent(lines::add);
        }
        if (!lines.isEmpty()) LOG.log(System.Logger.Level.INFO, "{0}", new Lines(lines));
    }

    private static Optional<String> describeUnchecked(AuditRecord record) {
        WriteRecord write = record.write();
        if (write == null) return Optional.empty();
        List<WriteRecord.Edit> files = write.files();
        if (files == null) return Optional.of(describeUnchecked(record.who(), write.environment() + "/..."));
        // Policies log their own steps.
        if (files.stream().allMatch(each -> each.action() == WriteRecord.Action.TUNING)) return Optional.empty();
        return Optional.of(
                describeUnchecked(record.who(), nameFiles(files.stream().map(WriteRecord.Edit::file))));
    }

    private static String describeUnchecked(String author, String files) {
        return toLine("unchecked", author, files, "no instance was asked");
    }

    /** Returns the first few addresses. */
    public static String nameFiles(Stream<Coordinate> files) {
        List<String> names =
                files.limit(FILES_MAX + 1).map(Coordinate::toString).toList();
        return names.size() > FILES_MAX
                ? String.join(",", names.subList(0, FILES_MAX)) + ",..."
                : String.join(",", names);
    }
}
