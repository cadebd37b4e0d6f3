package dev.attune.spring.restart;

import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import java.util.stream.Stream;

/**
 * The health of a process before its restart, which the server passes to the next process as text. That process may have another
 * version of the starter, so the text only gains sections.
 *
 * @param known false if the previous process reported nothing
 * @param down the failing indicators, including the unresponsive ones
 * @param probed the targets of the probes that passed regularly
 */
record HealthBaseline(boolean known, List<String> down, List<String> unresponsive, List<String> probed) {
    private static final String DOWN = "down: ";
    private static final String UNRESPONSIVE = "unresponsive: ";
    private static final String PATHS = "paths: ";
    private static final String ACTUATOR_PROBED = "probed";

    static HealthBaseline parse(String text) {
        List<String> sections = List.of(text.split("; ", -1));
        List<String> probed = new ArrayList<>(readList(sections, PATHS));
        if (sections.contains(ACTUATOR_PROBED)) probed.add(ProbeLog.ACTUATOR);
        return new HealthBaseline(
                !text.isEmpty(), readList(sections, DOWN), readList(sections, UNRESPONSIVE), List.copyOf(probed));
    }

    private static List<String> readList(List<String> sections, String label) {
        return sections.stream()
                .filter(each -> each.startsWith(label))
                .flatMap(each -> Stream.of(each.substring(label.length()).split(", ", -1)))
                .toList();
    }

    String format() {
        List<String> paths =
                probed.stream().filter(each -> !each.equals(ProbeLog.ACTUATOR)).toList();
        StringJoiner text = new StringJoiner("; ").add(down.isEmpty() ? "healthy" : DOWN + String.join(", ", down));
        if (!unresponsive.isEmpty()) text.add(UNRESPONSIVE + String.join(", ", unresponsive));
        if (!paths.isEmpty()) text.add(PATHS + String.join(", ", paths));
        if (probed.contains(ProbeLog.ACTUATOR)) text.add(ACTUATOR_PROBED);
        return text.toString();
    }

    boolean wasUp(String indicator) {
        return known && !overlaps(down, indicator);
    }

    boolean wasUnknown(String indicator) {
        return !known || overlaps(unresponsive, indicator);
    }

    /** A composite indicator that hangs, such as {@code db}, stands for its parts, such as {@code db/primary}. */
    private static boolean overlaps(List<String> names, String indicator) {
        return names.stream()
                .anyMatch(each -> (indicator + "/").startsWith(each + "/") || each.startsWith(indicator + "/"));
    }
}
