package dev.attune.bench;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import tools.jackson.databind.ObjectMapper;

/** What was measured, by row and system. A row in which something failed has no figures for that system. */
final class Results {
    private final List<String> systems;
    private final Map<String, Map<String, List<Double>>> values = new LinkedHashMap<>();
    private final Map<String, String> failures = new LinkedHashMap<>();
    private final Set<String> warnings = new LinkedHashSet<>();

    Results(List<String> systems) {
        this.systems = List.copyOf(systems);
    }

    /** @param row the cell's name and its unit */
    void add(String row, String system, double value) {
        System.err.println("  " + row + ": " + number(value));
        values.computeIfAbsent(row, any -> new LinkedHashMap<>())
                .computeIfAbsent(system, any -> new ArrayList<>())
                .add(value);
    }

    /** From now on the cell has no figures for this system. */
    void failed(String cell, String system, String error) {
        failures.putIfAbsent(cell + " / " + system, error);
    }

    /** Adds a remark on a cell's figures, which is printed with them. */
    void warn(String cell, String system, String warning) {
        System.err.println("  WARNING: " + warning);
        warnings.add(cell + " / " + system + ": " + warning);
    }

    boolean hasFailures() {
        return !failures.isEmpty();
    }

    private List<Double> of(String row, String system) {
        boolean failed = failures.keySet().stream().anyMatch(key -> {
            String[] parts = key.split(" / ", -1);
            return parts[1].equals(system) && row.startsWith(parts[0] + " ");
        });
        return failed ? List.of() : values.getOrDefault(row, Map.of()).getOrDefault(system, List.of());
    }

    String markdown() {
        StringBuilder text = new StringBuilder("| measurement |");
        for (String system : systems) text.append(' ').append(system).append(" median (min–max) |");
        List<String> others = systems.subList(1, systems.size());
        for (String other : others)
            text.append(' ').append(systems.get(0)).append('/').append(other).append(" |");
        text.append("\n|---|").append("---:|".repeat(systems.size() + others.size()));
        for (String row : values.keySet()) {
            text.append("\n| ").append(row).append(" |");
            for (String system : systems)
                text.append(' ').append(cell(of(row, system))).append(" |");
            for (String other : others)
                text.append(' ').append(ratio(row, other)).append(" |");
        }
        text.append('\n');
        for (String each : warnings) text.append("\nWARNING ").append(each);
        failures.forEach((cell, error) ->
                text.append("\nFAILED ").append(cell).append(": ").append(error));
        return text.toString();
    }

    private static String cell(List<Double> rounds) {
        return rounds.isEmpty() ? "–" : text(RoundStatistics.of(rounds));
    }

    /** The first system's figure over another's, round by round. */
    private String ratio(String row, String other) {
        List<Double> first = of(row, systems.get(0));
        List<Double> second = of(row, other);
        return first.isEmpty() || first.size() != second.size() ? "–" : text(RoundStatistics.ratios(first, second));
    }

    private static String text(RoundStatistics summary) {
        return number(summary.median()) + " (" + number(summary.min()) + "–" + number(summary.max()) + ")";
    }

    private static String number(double value) {
        return String.format(Locale.ROOT, value >= 100 ? "%.0f" : "%.2f", value);
    }

    String json() {
        Map<String, Object> rows = new LinkedHashMap<>();
        for (String row : values.keySet()) {
            Map<String, Object> each = new LinkedHashMap<>();
            for (String system : systems) {
                List<Double> rounds = of(row, system);
                if (!rounds.isEmpty())
                    each.put(system, Map.of("rounds", rounds, "summary", RoundStatistics.of(rounds)));
            }
            rows.put(row, each);
        }
        return new ObjectMapper()
                .writerWithDefaultPrettyPrinter()
                .writeValueAsString(Map.of("measurements", rows, "warnings", warnings, "failures", failures));
    }
}
