package dev.attune.bench;

import dev.attune.health.work.TrafficLog;
import dev.attune.health.work.Work;
import dev.attune.health.work.WorkOutcome;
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
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;

/** The requests or the error lines of one application, by steps of ten seconds. {@link BakeTraces} describes the file. */
final class RecordedTrace {
    static final int STEP_SECONDS = 10;

    private static final int MINUTE_STEPS = 6;
    private static final int REFERENCE_STEPS = 10 * MINUTE_STEPS;
    private static final int HOUR_STEPS = 60 * MINUTE_STEPS;
    private static final int REQUESTS_MIN = 20;
    private static final long STEPS_MAX = 5 * 365 * 8_640;
    private static final String INSTANCE = "recorded";

    private final NavigableMap<Long, List<Requests>> requests = new TreeMap<>();
    private final NavigableMap<Long, List<String>> errors = new TreeMap<>();
    private final Map<String, Integer> clients = new HashMap<>();

    /**
     * One line of a trace: equal requests, each with this duration.
     *
     * @param client its number in the order of appearance; -1 if it is unknown
     */
    record Requests(String route, String status, double seconds, double count, int client) {
        WorkOutcome toOutcome() {
            return status.equals("499") ? WorkOutcome.ABANDONED : WorkOutcome.ofHttpStatus(status);
        }
    }

    private RecordedTrace() {}

    /** Reads the file that an argument names, and reports its problems as those of the command line. */
    static RecordedTrace readArgument(CommandLine command, Path file) {
        try {
            return read(file);
        } catch (IOException e) {
            throw new ParameterException(command, "cannot read " + file + ": " + e, e);
        } catch (IllegalArgumentException e) {
            throw new ParameterException(command, file + ": " + e.getMessage(), e);
        }
    }

    /** @throws IllegalArgumentException if the file is no trace */
    private static RecordedTrace read(Path file) throws IOException {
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
        if (fields.length != 2 && (fields.length < 4 || fields.length > 6))
            throw new IllegalArgumentException("expected 2, 4, 5 or 6 fields between tabs, but found " + fields.length);
        long step = (long) (parse("second", fields[0]) / STEP_SECONDS);
        if (fields.length == 2) {
            errors.computeIfAbsent(step, absent -> new ArrayList<>()).add(fields[1]);
            return;
        }
        if (!fields[2].matches("[1-5]\\d\\d")) throw new IllegalArgumentException("not an HTTP status: " + fields[2]);
        double count = fields.length >= 5 ? parse("count", fields[4]) : 1;
        int client = fields.length == 6 ? clients.computeIfAbsent(fields[5], absent -> clients.size()) : -1;
        requests.computeIfAbsent(step, absent -> new ArrayList<>(2))
                .add(new Requests(fields[1].intern(), fields[2].intern(), parse("duration", fields[3]), count, client));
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

    List<Requests> listRequests(long step) {
        return requests.getOrDefault(step, List.of());
    }

    /** Returns whether a step begins a minute that follows 20 requests in ten minutes, or an hour of an error log. */
    boolean hasWrite(long step, int everyMinutes) {
        if (step % ((long) MINUTE_STEPS * everyMinutes) != 0 || step + REFERENCE_STEPS > lastStep()) return false;
        return hasRequests()
                ? step - REFERENCE_STEPS > firstStep() && countRequests(step - REFERENCE_STEPS, step) >= REQUESTS_MIN
                : step - HOUR_STEPS >= firstStep();
    }

    /** Counts the requests from one step until before another. */
    private double countRequests(long from, long to) {
        return requests.subMap(from, to).values().stream()
                .flatMap(List::stream)
                .mapToDouble(Requests::count)
                .sum();
    }

    /** Reports the log's present step as one instance would, also if nothing happened in it, and finishes it. */
    void feed(TrafficLog log, UnaryOperator<Work> change) {
        log.add(INSTANCE, "", Work.NONE);
        for (Requests each : listRequests(log.step()))
            log.add(
                    INSTANCE,
                    each.route,
                    change.apply(Work.of(each.toOutcome(), each.count, each.count * each.seconds)));
        errors.getOrDefault(log.step(), List.of()).forEach(log::addError);
        log.advanceTo(log.step() + 1);
    }
}
