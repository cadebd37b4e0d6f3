package dev.attune.http;

import dev.attune.api.warnings.CodedWarning;
import dev.attune.api.warnings.WarningCode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The warnings and notes of one request. A check adds them on the request's worker thread, and the protocol sends them with a successful response.
 * A <i>warning</i> has a code, and fails a dry run with {@code --fail-on-warning}. A <i>note</i> has none, and no version of the CLI fails on it.
 * Equal messages count once, because a write may be planned several times. In a background task, the static methods do nothing. Thread-safe.
 */
public final class RequestWarnings {
    static final int PER_CODE_MAX = 100;
    static final int MESSAGE_LENGTH_MAX = 1000;
    private static final String OMITTED = "More warnings of this kind are omitted.";

    private final List<Entry> entries = new ArrayList<>();

    private final List<Long> writes = new ArrayList<>(1);

    /** @param code null for a note */
    private record Entry(@Nullable WarningCode code, boolean ofDelivery, String message) {}

    /** Adds a warning to the request that this thread serves. */
    public static void add(WarningCode code, String message) {
        add(new Entry(code, false, truncate(message, MESSAGE_LENGTH_MAX)));
    }

    /** Adds a note. A REST route sends it only if it declares {@link ApiHeader#WARNING}. */
    public static void addNote(String message) {
        add(new Entry(null, false, message));
    }

    /** Adds a note on what a committed write has reached or missed. Clients get all of these as their first note. */
    public static void addDeliveryNote(String message) {
        add(new Entry(null, true, message));
    }

    /** Notes the number of a write that the request has stored. No attempt can take that back. */
    public static void addWrite(long number) {
        RequestWarnings current = CallContext.current().warnings;
        if (current != null) current.putWrite(number);
    }

    private synchronized void putWrite(long number) {
        if (writes.size() < PER_CODE_MAX) writes.add(number);
    }

    synchronized List<Long> listWrites() {
        return List.copyOf(writes);
    }

    private static void add(Entry entry) {
        RequestWarnings current = CallContext.current().warnings;
        if (current != null && !entry.message.isEmpty()) current.put(entry);
    }

    private synchronized void put(Entry entry) {
        long similar = entries.stream().filter(each -> each.code == entry.code).count();
        if (similar <= PER_CODE_MAX && !entries.contains(entry)) entries.add(entry);
    }

    /** Returns the position of the next warning or note, for {@link #discardSince}. */
    public static int mark() {
        RequestWarnings current = CallContext.current().warnings;
        return current == null ? 0 : current.count();
    }

    private synchronized int count() {
        return entries.size();
    }

    /** Removes the warnings and notes of an attempt that is abandoned. */
    public static void discardSince(int mark) {
        RequestWarnings current = CallContext.current().warnings;
        if (current != null) current.retainFirst(mark);
    }

    private synchronized void retainFirst(int count) {
        if (count < entries.size()) entries.subList(count, entries.size()).clear();
    }

    /** Removes and returns the warnings of this thread's request, for a response that has them in its body. The notes stay. */
    public static List<CodedWarning> drain() {
        RequestWarnings current = CallContext.current().warnings;
        return current == null ? List.of() : current.removeWarnings();
    }

    private synchronized List<CodedWarning> removeWarnings() {
        List<CodedWarning> all = list();
        entries.removeIf(each -> each.code != null);
        return all;
    }

    /** Runs a step on this thread, and collects its warnings and notes here. */
    public <T> T collect(Supplier<T> step) {
        return CallContext.run(call -> call.warnings = this, step);
    }

    /** Returns the warnings, grouped by code. */
    public List<CodedWarning> list() {
        return list(PER_CODE_MAX, MESSAGE_LENGTH_MAX);
    }

    synchronized List<CodedWarning> list(int perCodeMax, int lengthMax) {
        if (entries.isEmpty()) return List.of();
        Map<WarningCode, List<String>> byCode = new LinkedHashMap<>();
        for (Entry each : entries)
            if (each.code != null)
                byCode.computeIfAbsent(each.code, any -> new ArrayList<>()).add(each.message);
        List<CodedWarning> all = new ArrayList<>();
        byCode.forEach((code, texts) -> {
            texts.stream().limit(perCodeMax).forEach(each -> all.add(code.with(truncate(each, lengthMax))));
            if (texts.size() > perCodeMax) all.add(code.with(OMITTED));
        });
        return all;
    }

    /** Returns the notes, beginning with the one on the delivery. */
    public synchronized List<String> listNotes() {
        if (entries.isEmpty()) return List.of();
        List<String> delivery = new ArrayList<>();
        List<String> notes = new ArrayList<>();
        for (Entry each : entries) if (each.code == null) (each.ofDelivery ? delivery : notes).add(each.message);
        if (!delivery.isEmpty()) notes.add(0, String.join("; ", delivery));
        return notes;
    }

    private static String truncate(String text, int lengthMax) {
        return text.length() <= lengthMax ? text : text.substring(0, text.offsetByCodePoints(lengthMax, -1)) + "…";
    }
}
