package dev.attune.services.auth;

import dev.attune.model.CallerNames;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The rules of NIST SP 800-63B-4 for a password without a second factor: 15 characters, and nothing that a guesser tries early. */
public final class PasswordRules {
    private static final int LENGTH_MIN = 15;
    private static final int PIECE_LENGTH_MIN = 3;
    private static final int PIECES_MIN = 7;
    private static final String SEQUENCES =
            "abcdefghijklmnopqrstuvwxyz 01234567890 `1234567890-= !@#$%^&*()_+ qwertyuiop[]"
                    + " asdfghjkl;' zxcvbnm,./ qwertzuiop azertyuiop 1qaz2wsx3edc4rfv5tgb6yhn7ujm qazwsxedcrfvtgbyhnujm"
                    + " 1q2w3e4r5t6y7u8i9o0p q1w2e3r4t5y6u7i8o9p0";
    private static final String WORDS = "attune password passw0rd p@ssword p@ssw0rd passphrase administrator changeme"
            + " letmein welcome iloveyou secret default monkey dragon sunshine princess football baseball superman"
            + " trustno1 spring summer autumn winter woaini1314520 correcthorsebatterystaple thequickbrownfox";
    private static final Pattern YEAR = Pattern.compile("(?:19|20)[0-9]{2}");

    private PasswordRules() {}

    /** Returns why a user's new password is too weak, if it is. */
    public static Optional<String> findWeakness(String name, String password) {
        if (password.codePointCount(0, password.length()) < LENGTH_MIN)
            return Optional.of("password: too short (expected: at least 15 characters)");
        String known = String.join(
                        " ", SEQUENCES, new StringBuilder(SEQUENCES).reverse(), WORDS, CallerNames.fold(name))
                .replace(' ', '\n');
        return countPieces(CallerNames.fold(password), known) < PIECES_MIN
                ? Optional.of(
                        "password: easy to guess (expected: more than common words, sequences, repetitions and the user's name)")
                : Optional.empty();
    }

    /** Counts the characters, but a year, a part of the known text or a repetition as one. */
    private static int countPieces(String password, String known) {
        int pieces = 0;
        for (int start = 0; start < password.length() && pieces < PIECES_MIN; pieces++) {
            int end = start + 1;
            while (end < password.length() && isPredictable(password, start, end + 1, known)) end++;
            Matcher year = YEAR.matcher(password).region(start, password.length());
            if (year.lookingAt()) end = Math.max(end, year.end());
            start = end - start >= PIECE_LENGTH_MIN ? end : start + 1;
        }
        return pieces;
    }

    private static boolean isPredictable(String password, int start, int end, String known) {
        String piece = password.substring(start, end);
        return known.contains(piece) || password.indexOf(piece) < start;
    }
}
