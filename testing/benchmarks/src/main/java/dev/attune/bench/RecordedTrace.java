package dev.attune.bench;

import dev.attune.tuning.bake.TrafficLog;
import dev.attune.tuning.traffic.Responses;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/** The requests or the error lines of one application, by steps of ten seconds. {@link BakeTraces} describes the file. */
final class RecordedTrace {
    private static final int STEP_SECONDS = 10;
    private static final long STEPS_MAX = 5 * 365 * 8_640;
    private static final String INSTANCE = "recorded";

    private final NavigableMap<Long, Map<String, Responses>> requests = new TreeMap<>();
    private final NavigableMap<Long, List<String>> errors = new TreeMap<>();

    private RecordedTrace() {}

    /** @throws IllegalArgumentException if the file is no trace */
    static RecordedTrace read(Path file) throws IOException {
        RecordedTrace trace = new RecordedTrace();
        try (BufferedReader lines = Files.newBufferedReader(file)) {
            int number = 1;
            for (String line = lines.readLine(); line != null; line = lines.readLine(), number++) {
                try {
                    if (!line.isBlank()) trace.add(line.split("\t", -1));
                } catch (IllegalArgumentException e) {
                    throw new IllegalArgumentException("line " + number + ": " + e.getMessage(), e);
                }
            }
        }
        if (trace.requests.isEmpty() == trace.errors.isEmpty())
            throw new IllegalArgumentException("expected either requests or error lines");
        if (trace.lastStep() - trace.firstStep() > STEPS_MAX)
            throw new IllegalArgumentException("it spans more than five years; are its times in seconds?");
        return trace;
    }

    private void add(String[] fields) {
        if (fields.length != 2 && fields.length != 4 && fields.length != 5)
            throw new IllegalArgumentException("expected 2, 4 or 5 fields between tabs, but found " + fields.length);
        long step = (long) (parse("second", fields[0]) / STEP_SECONDS);
        if (fields.length == 2) {
            errors.computeIfAbsent(step, absent -> new ArrayList<>()).add(fields[1]);
            return;
        }
        if (!fields[2].matches("[1-5]\\d\\d")) throw new IllegalArgumentException("not an HTTP status: " + fields[2]);
        double count = fields.length == 5 ? parse("count", fields[4]) : 1;
        Responses responses = Responses.of(fields[2], count, count * parse("duration", fields[3]));
        requests.computeIfAbsent(step, absent -> new HashMap<>(2))
                .merge(fields[1].intern(), responses, Responses::plus);
    }

    private static double parse(String name, String text) {
        String problem = "the " + name + " must be a number from 0 on: " + text;
        try {
            double value = Double.parseDouble(text);
            if (value >= 0 && Double.isFinite(value)) return value;
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException(problem, e);
        }
        throw new IllegalArgumentException(problem);
    }

    boolean hasRequests() {
        return !requests.isEmpty();
    }

    long firstStep() {
        return hasRequests() ? requests.firstKey() : errors.firstKey();
    }

    long lastStep() {
        return hasRequests() ? requests.lastKey() : errors.lastKey();
    }

    /** Counts the requests from one step until before another. */
    double countRequests(long from, long to) {
        return requests.subMap(from, to).values().stream()
                .flatMap(each -> each.values().stream())
                .mapToDouble(Responses::all)
                .sum();
    }

    /** Reports the log's present step as one instance would, also if nothing happened in it, and finishes it. */
    void feed(TrafficLog log, UnaryOperator<Responses> change) {
        log.add(INSTANCE, "", Responses.NONE);
        requests.getOrDefault(log.step(), Map.of())
                .forEach((route, responses) -> log.add(INSTANCE, route, change.apply(responses)));
        errors.getOrDefault(log.step(), List.of()).forEach(log::addError);
        log.advanceTo(log.step() + 1);
    }
}
