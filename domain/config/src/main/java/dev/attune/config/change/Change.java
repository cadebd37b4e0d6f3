package dev.attune.config.change;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.attune.config.record.Records;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.Names;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.SystemKeys;
import java.util.List;
import java.util.stream.Stream;

/**
 * A change request: a set of edits to files of one environment.
 *
 * @param id unique in the environment
 * @param message the author's reason
 * @param createdMillis the creation time, in epoch milliseconds
 * @param edits the edits, without their content
 * @param approvers the names of the approvers, without duplicates
 * @param dueMillis the scheduled release time, in epoch milliseconds; 0 if it is not scheduled
 * @param note why it was rejected, why a scheduled release failed, or the state of its rollout; otherwise empty
 * @param results the releases, in the order of the edits; empty until the change is released
 * @param coauthors the authors of its commits or of the releases that a promotion copies, and whoever has submitted it in place of its author
 */
public record Change(
        String id,
        ChangeState state,
        String author,
        String message,
        long createdMillis,
        List<ChangeEdit> edits,
        List<String> approvers,
        long dueMillis,
        String note,
        List<Result> results,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> coauthors) {
    /** The maximum number of files in a change. */
    public static final int FILES_MAX = 10_000;

    /** The maximum total size of the contents, in bytes. It lets them fit into one transaction with their metadata. */
    public static final int BYTES_MAX = 6 << 20;

    private static final String FOLDER = "change/";
    private static final String TEXTS = "change-text/";

    /**
     * The result of one edit.
     *
     * @param before the previously current release; 0 for none
     * @param after the new current release; 0 if the file was deleted
     */
    public record Result(long before, long after) {}

    public Change {
        Names.require("change", id);
        edits = List.copyOf(edits);
        approvers = List.copyOf(approvers);
        results = List.copyOf(results);
        coauthors = coauthors == null ? List.of() : List.copyOf(coauthors);
    }

    /** Creates a change without coauthors. */
    public Change(
            String id,
            ChangeState state,
            String author,
            String message,
            long createdMillis,
            List<ChangeEdit> edits,
            List<String> approvers,
            long dueMillis,
            String note,
            List<Result> results) {
        this(id, state, author, message, createdMillis, edits, approvers, dueMillis, note, results, List.of());
    }

    public Change withCoauthors(List<String> names) {
        return new Change(id, state, author, message, createdMillis, edits, approvers, dueMillis, note, results, names);
    }

    /** Returns whether a name is that of the author, of a coauthor, or of the author of a commit in the message. */
    public boolean isWrittenBy(String who) {
        return Stream.of(List.of(author), coauthors, CommitAuthors.find(message))
                .flatMap(List::stream)
                .anyMatch(each -> CommitAuthors.matches(each, who));
    }

    /** Returns the coauthors and the authors of the commits in the message. */
    public List<String> listSourceAuthors() {
        return Stream.concat(coauthors.stream(), CommitAuthors.find(message).stream())
                .distinct()
                .toList();
    }

    /** Returns the store key of a change. */
    public static Bytes key(String environment, String id) {
        return SystemKeys.of(FOLDER + Names.require("environment", environment) + "/" + Names.require("change", id));
    }

    /** Returns the key range of an environment's changes. */
    public static KeyRange all(String environment) {
        return KeyRange.prefix(SystemKeys.of(FOLDER + Names.require("environment", environment) + "/"));
    }

    /** Returns the key range of all changes. */
    public static KeyRange all() {
        return KeyRange.prefix(SystemKeys.of(FOLDER));
    }

    /** Returns the environment in the store key of a change. */
    public static String environmentOf(Bytes key) {
        String[] parts = key.toUtf8().split("/", -1);
        return parts[1];
    }

    /** Returns the id in the store key of a change. */
    public static String idOf(Bytes key) {
        return key.toUtf8().split("/", -1)[2];
    }

    /** Returns the store key of an edit's content. */
    public static Bytes textKey(String environment, String id, int edit) {
        return SystemKeys.of(TEXTS + environment + "/" + id + "/" + edit);
    }

    public Bytes encode() {
        return Records.write(this);
    }

    public static Change decode(Bytes stored) {
        return Records.read(stored, Change.class);
    }

    Change in(ChangeState next, List<String> approved, long due, String why) {
        return new Change(id, next, author, message, createdMillis, edits, approved, due, why, results, coauthors);
    }

    /** Returns whether it sets or releases a canary rule. */
    public boolean editsCanary() {
        return edits.stream().anyMatch(each -> each.canary() != null);
    }

    /** Returns the address of the file that an edit changes. */
    public Coordinate file(String environment, ChangeEdit edit) {
        return new Coordinate(environment, edit.application(), edit.cluster(), edit.file());
    }
}
