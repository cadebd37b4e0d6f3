package dev.attune.cli.command.support;

import dev.attune.config.diff.LineDiff;
import dev.attune.config.edit.Credentials;
import dev.attune.config.format.Format;
import dev.attune.config.format.ParseLimits;

/** Computes a unified diff of two texts, with three lines of context. */
public final class UnifiedDiff {
    private UnifiedDiff() {}

    /** Returns the diff, or an empty string if the texts are equal. */
    public static String of(String oldName, String oldText, String newName, String newText) {
        if (oldText.equals(newText)) return "";
        String head = "--- " + oldName + "\n+++ " + newName + "\n";
        if (oldText.lines().toList().equals(newText.lines().toList())) return head + "(only line ends differ)\n";
        return LineDiff.formatUnified(oldName, oldText, newName, newText);
    }

    /** Works like {@link #of} for two contents of a file, whose credentials it masks. */
    public static String ofFile(String file, String oldName, String oldText, String newName, String newText) {
        Credentials.Masked masked = Credentials.mask(file, Format.of(file), oldText, newText, ParseLimits.DEFAULT);
        return of(oldName, masked.before(), newName, masked.after());
    }
}
