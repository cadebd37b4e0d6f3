package dev.attune.services.audit;

import dev.attune.config.audit.AuditRecord;
import dev.attune.config.audit.WriteRecord;
import dev.attune.model.config.Coordinate;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Logs one line for the outcome of each write. */
public final class WriteLog {
    // SLF4J's adapter would take a stack trace for each line.
    private static final System.Logger LOG = System.getLogger(WriteLog.class.getName());
    private static final Pattern CONTROL = Pattern.compile("\\p{Cntrl}");
    private static final int FILES_MAX = 5;

    private WriteLog() {}

    public static void log(String outcome, String author, String files, String reason) {
        String quoted = '"' + CONTROL.matcher(reason.replace('"', '\'')).replaceAll(" ") + '"';
        LOG.log(
                System.Logger.Level.INFO,
                "event=write-" + outcome + " author=" + author + " files=" + files + " reason=" + quoted);
    }

    /** Logs a write that asked no instance. This happens when its record is appended to the chain, so that the writer does not wait for the log. */
    static void logUnchecked(AuditRecord record) {
        WriteRecord write = record.write();
        if (write == null || write.awaited()) return;
        List<WriteRecord.Edit> files = write.files();
        // Policies log their own steps.
        if (files != null && files.stream().allMatch(each -> each.action() == WriteRecord.Action.TUNING)) return;
        log(
                "unchecked",
                record.who(),
                files == null
                        ? write.environment() + "/..."
                        : nameFiles(files.stream().map(WriteRecord.Edit::file)),
                "no instance was asked");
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
