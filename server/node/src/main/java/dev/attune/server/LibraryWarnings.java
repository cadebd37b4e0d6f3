package dev.attune.server;

import com.github.benmanes.caffeine.cache.Cache;
import dev.attune.http.memory.Caches;
import java.util.logging.Filter;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.regex.Pattern;

/**
 * Logs each warning of the Raft library at most once a minute. While a member is down, the library repeats the same
 * message with different numbers several times a second, which buries everything else.
 */
final class LibraryWarnings implements Filter {
    private static final String LIBRARY = "com.alipay.";
    private static final long QUIET_MILLIS = 60_000;
    private static final int SENTENCES_MAX = 500;

    /** Matches numbers, but not the digits in members' names. */
    private static final Pattern NUMBERS = Pattern.compile("(?<![A-Za-z0-9-])[0-9]+");

    /** The normal course of an election. The node logs its result, or why there is no leader. */
    private static final Pattern ELECTION = Pattern.compile(
            "[pP]reVote|RequestVote|(ignore stale|reject term_unmatched) AppendEntries|raise term|already destroyed");

    private final Cache<String, Long> loggedMillis = Caches.create(SENTENCES_MAX);

    @Override
    public synchronized boolean isLoggable(LogRecord record) {
        if (!record.getLevel().equals(Level.WARNING)
                || !String.valueOf(record.getLoggerName()).startsWith(LIBRARY)) return true;
        String message = String.valueOf(record.getMessage());
        if (ELECTION.matcher(message).find()) return false;
        String sentence = NUMBERS.matcher(message).replaceAll("");
        Long before = loggedMillis.getIfPresent(sentence);
        if (before != null && record.getMillis() - before < QUIET_MILLIS) return false;
        loggedMillis.put(sentence, record.getMillis());
        return true;
    }
}
