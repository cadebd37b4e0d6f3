package dev.attune.services.files.secrets;

import dev.attune.config.format.Document;
import dev.attune.config.format.Documents;
import dev.attune.config.format.SecretSyntax;
import dev.attune.config.format.TextPosition;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Coordinate;
import dev.attune.model.text.TextFile;
import dev.attune.services.base.memory.NodeLimits;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The parts of a new content that look like secrets but would not reach applications in plaintext: masks, and encrypted
 * values that are truncated or belong elsewhere.
 */
public final class UnusableSecrets {
    private static final int ESCAPED = -1;
    private static final Pattern CANDIDATE =
            Pattern.compile("\\{sealed:[A-Za-z0-9._:~-]*+}?|(?<!•)" + SecretSyntax.MASK + "(?!•)");

    private final Document document;
    private final List<Piece> pieces;

    /** @param offset the position in the content, or {@code ESCAPED} for a piece that is written with escape sequences */
    private record Piece(String text, int offset) {}

    private UnusableSecrets(Document document, List<Piece> pieces) {
        this.document = document;
        this.pieces = pieces;
    }

    /** Finds them in a content that is to be released as {@code file}. */
    public static UnusableSecrets find(Secrets secrets, Coordinate file, Document document) {
        List<Piece> pieces = findCandidates(document);
        pieces.removeIf(each -> {
            Matcher encrypted = SecretSyntax.ENCRYPTED.matcher(each.text);
            return encrypted.matches() && secrets.isUsableIn(file, encrypted);
        });
        return new UnusableSecrets(document, pieces);
    }

    /** Also searches the parsed values, because many tools write the mask with escape sequences. */
    private static List<Piece> findCandidates(Document document) {
        List<Piece> pieces = new ArrayList<>();
        if (!mayMatch(document.text()) && document.values().stream().noneMatch(UnusableSecrets::mayMatch))
            return pieces;
        Set<String> seen = new HashSet<>();
        match(document.text()).forEach(each -> pieces.add(new Piece(each.group(), each.start())));
        pieces.forEach(each -> seen.add(each.text));
        for (String value : document.values())
            match(value)
                    .map(MatchResult::group)
                    .filter(seen::add)
                    .forEach(each -> pieces.add(new Piece(each, ESCAPED)));
        return pieces;
    }

    private static Stream<MatchResult> match(String text) {
        return mayMatch(text) ? CANDIDATE.matcher(text).results() : Stream.empty();
    }

    private static boolean mayMatch(String text) {
        return text.contains(SecretSyntax.ENCRYPTED_START) || text.contains(SecretSyntax.MASK);
    }

    public boolean isEmpty() {
        return pieces.isEmpty();
    }

    /**
     * Fails with {@code INVALID_ARGUMENT} for the first of them that the current content does not have already. A node
     * that lacks an encryption key can therefore still change the other values of a file.
     */
    public void requireAllIn(Bytes current) {
        List<String> known = new ArrayList<>(
                match(TextFile.shown(current)).map(MatchResult::group).toList());
        if (pieces.stream().anyMatch(each -> each.offset == ESCAPED))
            Documents.findKeys(document.file(), document.format(), current, NodeLimits.parsing())
                    .orElse(Map.of())
                    .values()
                    .stream()
                    .flatMap(UnusableSecrets::match)
                    .map(MatchResult::group)
                    .distinct()
                    .forEach(known::add);
        for (Piece piece : pieces) if (!known.remove(piece.text)) throw refuse(piece);
    }

    private AttuneException refuse(Piece piece) {
        String problem = piece.text.equals(SecretSyntax.MASK)
                ? "the mask " + SecretSyntax.MASK + " instead of a secret (expected: the value written as {secret}…)"
                : "an encrypted value that cannot be decrypted for this file. It is truncated, belongs to another"
                        + " environment or application, or needs a key that is not in this node's secret-keys (expected:"
                        + " the value written as {secret}…; attune environment export and attune apply copy secrets)";
        String name = Secrets.locate(document, piece.text, piece.offset);
        if (piece.offset == ESCAPED) return new AttuneException(ErrorCode.INVALID_ARGUMENT, name + ": " + problem);
        return TextPosition.of(document.text(), piece.offset)
                .invalid(name.startsWith("line ") ? problem : name + ": " + problem);
    }
}
