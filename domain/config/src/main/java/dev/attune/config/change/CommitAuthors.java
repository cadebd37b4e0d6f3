package dev.attune.config.change;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the Git authors in a message. The command line writes each as {@code Name <address>, commit ID}. */
public final class CommitAuthors {
    // A promotion joins the lines of a message with semicolons.
    private static final Pattern COMMIT =
            Pattern.compile("(?m)(?:^|; )([^;<\\n]*?)(?: <([^<>\\n]*)>)?, commit \\p{XDigit}{40}");

    private CommitAuthors() {}

    /** Returns what each author may be called as a user: the name, the address, and the local part of the address. */
    public static List<String> find(String message) {
        List<String> names = new ArrayList<>();
        Matcher commit = COMMIT.matcher(message);
        while (commit.find()) {
            names.add(commit.group(1));
            String address = commit.group(2);
            if (address != null) names.addAll(List.of(address, address.split("@", -1)[0]));
        }
        return names;
    }
}
