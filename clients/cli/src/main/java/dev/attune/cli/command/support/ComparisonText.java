package dev.attune.cli.command.support;

import dev.attune.api.ApiValues;
import dev.attune.api.promotion.CompareResponse;
import dev.attune.api.promotion.ComparedKey;
import dev.attune.api.promotion.PromoteResponse;
import dev.attune.cli.output.CliJson;
import dev.attune.cli.output.SafeText;
import dev.attune.model.config.Coordinate;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Formats differences between environments as the changes that they would make to the target. */
public final class ComparisonText {
    private ComparisonText() {}

    public static String format(CompareResponse comparison) {
        List<String> lines = new ArrayList<>();
        if (!comparison.files().isEmpty()) lines.add("Values: " + comparison.to() + " -> " + comparison.from());
        for (CompareResponse.File file : comparison.files()) {
            String note = switch (file.status()) {
                case "source-only" -> " (only in " + comparison.from() + ")";
                case "target-only" -> " (only in " + comparison.to() + ")";
                case "not-compared" -> " (secrets not compared)";
                default ->
                    file.keys().isEmpty() && file.lines().isEmpty() ? " (differs in its bytes, secrets or format)" : "";
            };
            lines.add(FileAddress.show(new Coordinate(comparison.to(), file.application(), file.cluster(), file.file()))
                    + formatSource(file.sourceFile())
                    + note
                    + (file.environmentSpecific() ? " (environment-specific)" : ""));
            for (ComparedKey key : file.keys())
                lines.add(formatChange(key) + (key.environmentSpecific() ? " (environment-specific)" : ""));
            file.lines().forEach(line -> lines.add("  " + line));
        }
        lines.add("Files: " + comparison.files().size() + " listed, " + comparison.equalFiles() + " equal");
        return String.join("\n", lines);
    }

    /** Returns the plan of a promotion. Each line ends with a line feed. */
    public static String format(String target, PromoteResponse plan) {
        List<String> lines = new ArrayList<>();
        for (PromoteResponse.File file : plan.files()) {
            String note = !file.changed()
                    ? ""
                    : file.targetRelease() == 0 ? " (new)" : file.keys().isEmpty() ? " (replaced)" : "";
            lines.add(FileAddress.show(new Coordinate(target, file.application(), file.cluster(), file.file()))
                    + formatSource(file.sourceFile())
                    + note);
            file.keys().forEach(key -> lines.add(formatChange(key)));
            file.lines().forEach(line -> lines.add("  " + line));
            for (ComparedKey key : file.skipped())
                lines.add("  skipped " + (key.key().equals("*") ? "the file" : formatName(key)) + ": "
                        + explainSkip(target, key));
            ApiValues.orEmpty(file.codedWarnings())
                    .forEach(warning -> lines.add("  warning: " + SafeText.of(warning.message())));
        }
        return lines.stream().map(line -> line + "\n").collect(Collectors.joining());
    }

    private static String formatSource(@Nullable String name) {
        return name == null ? "" : " (from " + name + ")";
    }

    private static String explainSkip(String target, ComparedKey key) {
        if (key.environmentSpecific()) return "environment-specific";
        if (key.status().equals("target-only")) return "only in " + target;
        if (key.kept() != null)
            return switch (key.kept()) {
                        case "changed-in-target" -> "changed in " + target;
                        case "changed-in-both" -> "changed in both environments";
                        case "history-incomplete" -> "the retained releases do not show who changed it";
                        case "names-source" -> "names its own environment";
                        case "own-profile" -> target + " has no file for its own profile";
                        default -> "has always differed";
                    }
                    + "; to copy it, name the file and --key" + (key.key().equals("*") ? " '*'" : "");
        if (key.status().equals("not-compared")) return "a secret that you may not read";
        return key.key().equals("*")
                ? "it has secrets; to copy it, name the file, and add --copy-secrets for their values"
                : "a secret; to overwrite it in " + target + ", name the file and --key";
    }

    private static String formatChange(ComparedKey key) {
        String source = key.source();
        String target = key.target();
        if (source == null) return "  - " + formatName(key) + ": " + quote(ApiValues.orEmpty(target));
        if (target == null) return "  + " + formatName(key) + ": " + quote(source);
        if (key.status().equals("not-compared")) return "  ? " + formatName(key) + ": secret, not compared";
        return "  ~ " + formatName(key) + ": " + quote(target) + " -> " + quote(source)
                + (source.equals(target) && !key.secret() ? " (another type)" : "");
    }

    private static String formatName(ComparedKey key) {
        return quote(key.key()) + (key.profile().isEmpty() ? "" : " (profile " + quote(key.profile()) + ")");
    }

    /** Quotes a value whose ends would be invisible, or whose lines could pass for lines of the plan. */
    private static String quote(String value) {
        boolean plain =
                !value.isEmpty() && value.equals(value.strip()) && value.chars().noneMatch(Character::isISOControl);
        return plain ? value : CliJson.line(CliJson.tree(value));
    }
}
