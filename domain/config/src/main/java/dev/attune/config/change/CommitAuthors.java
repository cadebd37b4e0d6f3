package dev.attune.config.change;

import dev.attune.model.CallerNames;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The Git commits in a message. The command line writes each author as {@code Name <address>, commit ID}. The applied commit comes
 * first, as {@code Commit ID} if its author has only merged.
 */
public final class CommitAuthors {
    /** The maximum number of authors that a change stores. */
    public static final int AUTHORS_MAX = 500;

    /** The maximum length of an author's name and address. */
    public static final int LENGTH_MAX = 300;

    // A promotion joins the lines of a message with semicolons.
    private static final Pattern AUTHOR =
            Pattern.compile("(?m)(?:^|; )([^;<\\n]*?)(?: <([^<>\\n]*)>)?, commit \\p{XDigit}{40}");
    private static final Pattern APPLIED = Pattern.compile("\\n\\n(?:.*?, c|C)ommit (\\p{XDigit}{40})");
    private static final Pattern COMMIT_LINE = Pattern.compile("(?:^C|, c)ommit \\p{XDigit}{40}");
    // GitHub and GitLab put the account's number before its name.
    private static final Pattern PRIVATE_ADDRESS = Pattern.compile("(?:\\d+[+-])?([^@]+)@users\\.noreply\\..+");
    private static final String ANY_DOMAIN = "@*";

    private CommitAuthors() {}

    /** Returns what the authors may be called as users. */
    public static List<String> find(String message) {
        return findByAuthor(message).values().stream().flatMap(List::stream).toList();
    }

    /** Returns what each author may be called as a user: the name, the address, its local part, and the account at the Git host. */
    public static Map<String, List<String>> findByAuthor(String message) {
        Map<String, List<String>> authors = new LinkedHashMap<>();
        Matcher author = AUTHOR.matcher(message);
        while (author.find()) {
            List<String> names = authors.computeIfAbsent(author.group(1), name -> new ArrayList<>(List.of(name)));
            String address = author.group(2);
            if (address != null) names.addAll(listNamesOfAddress(address));
        }
        return authors;
    }

    /** Returns what an author, given as {@code Name <address>} or as a name, may be called as a user. */
    public static List<String> listNames(String author) {
        int start = author.lastIndexOf('<');
        if (start < 0 || !author.endsWith(">")) return List.of(author);
        List<String> names = listNamesOfAddress(author.substring(start + 1, author.length() - 1));
        names.add(author.substring(0, start).strip());
        return names;
    }

    private static List<String> listNamesOfAddress(String address) {
        List<String> names = new ArrayList<>(List.of(address, toLocalPart(address)));
        Matcher account = PRIVATE_ADDRESS.matcher(address);
        if (account.matches()) names.addAll(List.of(account.group(1), account.group(1) + ANY_DOMAIN));
        return names;
    }

    /** Returns whether a name from {@link #find}, or that of a caller, means this user. */
    public static boolean matches(String name, String user) {
        return CallerNames.isSame(name, name.endsWith(ANY_DOMAIN) ? toLocalPart(user) + ANY_DOMAIN : user);
    }

    /** Returns the commits with their authors, as the message has them. */
    public static List<String> listCommits(String message) {
        return message.lines()
                .skip(1)
                .filter(line -> COMMIT_LINE.matcher(line).find())
                .toList();
    }

    /** Returns the ID of the commit that was applied. */
    public static Optional<String> findApplied(String message) {
        return APPLIED.matcher(message).results().map(each -> each.group(1)).findFirst();
    }

    private static String toLocalPart(String address) {
        return address.split("@", -1)[0];
    }
}
