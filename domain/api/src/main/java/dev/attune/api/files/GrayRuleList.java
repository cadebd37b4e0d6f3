package dev.attune.api.files;

import java.util.List;
import java.util.Map;

/** A file's stable release and its canary rules in evaluation order. */
public record GrayRuleList(long stable, List<Entry> rules) {
    /** A canary rule. */
    public record Entry(
            String name,
            long release,
            List<String> applications,
            List<String> addresses,
            Map<String, String> labels,
            double percent) {}
}
