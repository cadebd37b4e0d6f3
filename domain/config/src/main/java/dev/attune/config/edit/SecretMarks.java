package dev.attune.config.edit;

import static dev.attune.config.format.SecretSyntax.MARK;

import dev.attune.config.format.Document;
import dev.attune.config.format.Documents;
import dev.attune.config.format.Format;
import dev.attune.config.format.InvalidDocumentException;
import dev.attune.config.format.KeyPatterns;
import dev.attune.config.format.ParseLimits;
import dev.attune.config.format.SecretSyntax;
import dev.attune.config.format.TextPosition;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.text.TextFile;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Replaces the plaintext after each {@code {secret}} mark with its ciphertext, or refuses the file. No mark is left in
 * the result, and no message quotes a line that has a mark.
 *
 * <p>A mark covers the rest of the file when the file starts with it, the rest of the value in a format with keys, and
 * the rest of the line in plain text.
 */
public final class SecretMarks {
    /** A mark, unless it is part of a placeholder: <code>${secret}</code> or <code>{{secret}}</code>. */
    private static final Pattern MARKS = Pattern.compile("(?<![${])\\{secret}|(?<=\\{)\\{secret}(?!})");

    /** The mark in another letter case, at the start of a value. A template variable on its own is not matched. */
    private static final Pattern OTHER_CASE =
            Pattern.compile("(?!\\{secret})(?i:\\{secret})(?<![^=:\\s\"'>].{8})(?=[^\\s\"'<,;/])");

    private static final Pattern WHOLE_FILE = Pattern.compile("\\{secret}(\r\n|\n|\r)?");
    private static final Pattern REST_OF_LINE = Pattern.compile("[^\r\n]*");
    private static final Pattern BAD_ESCAPE =
            Pattern.compile("(?i)unknown escape|escape sequence|tag or escape|hexadecimal digits");
    private static final String MARK_THE_FILE = "put " + MARK + " at the start of the file to encrypt all of it";

    private SecretMarks() {}

    /**
     * Parses a new content and encrypts what is marked in it. Every other byte stays.
     *
     * @param encrypt returns the encrypted value for a plaintext
     * @throws InvalidDocumentException when the content is not valid, or a mark is in a position that cannot be encrypted
     */
    public static Document encrypt(String file, Bytes content, UnaryOperator<String> encrypt) {
        return encrypt(file, Format.of(file), content, encrypt, ParseLimits.DEFAULT);
    }

    /** Parses and encrypts a new content in a declared format. The plaintext of a binary file is passed as ISO 8859-1. */
    public static Document encrypt(
            String file, Format format, Bytes content, UnaryOperator<String> encrypt, ParseLimits limits) {
        if (format == Format.BINARY) return Document.read(file, format, encryptBinary(content, encrypt), limits);
        Document document = encryptMarked(file, format, content, encrypt, limits);
        if (document.text().indexOf('{') < 0) return document;
        Matcher misspelled = OTHER_CASE.matcher(document.text());
        if (misspelled.find())
            throw TextPosition.of(document.text(), misspelled.start())
                    .invalid(
                            misspelled.group() + " is not a mark, so the value would be stored in plaintext (expected: "
                                    + MARK + " in lower case)");
        return document;
    }

    private static Bytes encryptBinary(Bytes content, UnaryOperator<String> encrypt) {
        String bytes = new String(content.unsafeArray(), StandardCharsets.ISO_8859_1);
        Matcher whole = WHOLE_FILE.matcher(bytes);
        if (whole.lookingAt()) return Bytes.utf8(encrypt.apply(bytes.substring(whole.end())));
        // Without its zero bytes, a mark in UTF-16 or UTF-32 is found even if there is no byte order mark.
        if (SecretSyntax.isOneEncryptedValue(content) || !isSecret(bytes.replace("\0", ""))) return content;
        throw new InvalidDocumentException(
                0,
                0,
                "a binary file can be secret only as a whole (expected: " + MARK
                        + " as its first bytes, or attune put --secret --format binary)");
    }

    /** Returns the content with a mark that covers all of it. A content that is not text is marked as a binary file. */
    public static Bytes markWholeFile(Bytes content, boolean binary) {
        if (content.startsWith(Bytes.utf8(MARK)) || SecretSyntax.isOneEncryptedValue(content)) return content;
        Bytes marked = Bytes.utf8(MARK + "\n").concat(content);
        if (binary) return marked;
        try {
            TextFile decoded = Documents.read(content);
            String text = decoded.text();
            return text.startsWith(MARK) || SecretSyntax.isEncryptedFile(text)
                    ? content
                    : decoded.encoded(MARK + "\n" + text);
        } catch (InvalidDocumentException notText) {
            return marked;
        }
    }

    private static TextFile decode(String file, Bytes content) {
        try {
            return Documents.read(content);
        } catch (InvalidDocumentException e) {
            throw suggestFormat(e, file, Format.BINARY);
        }
    }

    private static InvalidDocumentException suggestFormat(
            InvalidDocumentException failure, String file, Format format) {
        return format.isAllowedFor(file) && !failure.problem().equals(InvalidDocumentException.BUILD_PLACEHOLDER)
                ? failure.and("to store the file as it is, without keys, set its format: --format " + format.word()
                        + " (an option of attune put and attune file settings), or in a folder's attune.json")
                : failure;
    }

    private static Document encryptMarked(
            String file, Format format, Bytes content, UnaryOperator<String> encrypt, ParseLimits limits) {
        TextFile decoded = decode(file, content);
        String text = decoded.text();
        if (text.startsWith(MARK)) {
            String plaintext = WHOLE_FILE.matcher(text).replaceFirst("");
            return Document.read(file, format, decoded.encoded(encrypt.apply(plaintext)), limits);
        }
        if (!format.hasKeys())
            return hasMark(text)
                    ? Document.read(file, format, decoded.encoded(encryptLines(text, encrypt)), limits)
                    : Document.read(file, format, content, text, limits);
        Document document = parse(file, format, content, text, text, limits);
        if (format == Format.PROPERTIES && hasMark(text)) requirePropertiesEnd(text);
        // A value that starts with the mark is a secret however the format spells it.
        boolean marked = hasMark(text) || document.values().stream().anyMatch(value -> value.startsWith(MARK));
        return marked ? encryptValues(file, format, decoded, encrypt, limits) : document;
    }

    /**
     * Returns the edit of a secret under the name that the file has for it, if Spring takes both for the same key. Other keys keep their
     * spelling, because to other readers, and in a map, they can differ.
     */
    public static KeyEdit respell(Document file, KeyEdit edit) {
        String value = edit.value();
        boolean marked = value != null && isSecret(value);
        if ((!marked && !SecretSyntax.mayHaveEncrypted(file.bytes()))
                || KeyEdits.get(file, edit.key(), edit.profile()).isPresent()) return edit;
        String relaxed = KeyPatterns.relax(edit.key());
        return NamedValue.list(file).stream()
                .filter(each -> (marked || each.isSecret())
                        && KeyPatterns.relax(each.key()).equals(relaxed))
                .filter(each -> !each.key().equals(edit.key()))
                .findFirst()
                .map(each -> new KeyEdit(each.key(), value, edit.type(), edit.profile()))
                .orElse(edit);
    }

    /** Applies an edit, and marks the new value when the value that it replaces or overrides is a secret. A mark would disable placeholders, so their values get none. */
    public static Document applyKeepingSecret(Document file, KeyEdit given) {
        KeyEdit edit = respell(file, given);
        String value = edit.value();
        if (value == null || isSecret(value)) return KeyEdits.apply(file, edit);
        boolean secretElements = value.startsWith("[")
                && file.documents().stream()
                        .flatMap(part -> part.keys().entrySet().stream())
                        .anyMatch(each -> each.getKey().startsWith(edit.key() + "[") && isSecret(each.getValue()));
        if (secretElements)
            throw new NotEditableException(
                    edit.key(),
                    "is a list with secrets, and the new list marks none (expected: " + MARK + " before each secret)");
        boolean mark = KeyEdits.get(file, edit.key(), edit.profile())
                .or(() -> KeyEdits.get(file, edit.key(), null))
                .filter(replaced -> isSecret(replaced) && !SecretValues.meansPlaceholders(value, replaced))
                .isPresent();
        return KeyEdits.apply(file, mark ? new KeyEdit(edit.key(), MARK + value, null, edit.profile()) : edit);
    }

    /**
     * Returns a content that replaces {@code current}, with a mark before each value that is a secret in {@code current}.
     *
     * @throws AttuneException {@code FAILED_PRECONDITION} when a file without keys would lose all its secrets
     */
    public static Bytes replaceKeepingSecrets(String file, Bytes current, Bytes content) {
        return replaceKeepingSecrets(file, Format.of(file), current, Format.of(file), content, ParseLimits.DEFAULT);
    }

    /** Marks the secrets of a replacement whose format may differ from the current one. */
    public static Bytes replaceKeepingSecrets(
            String file, Format currentFormat, Bytes current, Format format, Bytes content, ParseLimits limits) {

        String old = TextFile.shown(current);
        if (SecretSyntax.findEncrypted(old).isEmpty()) return content;
        if (SecretSyntax.isEncryptedFile(old)) return markWholeFile(content, format == Format.BINARY);
        String text = Documents.decode(content);
        if (text.startsWith(MARK) || SecretSyntax.isEncryptedFile(text)) return content;
        Optional<Document> replaced = parseIfKeysHaveSecrets(file, currentFormat, current, limits);
        if (replaced.isEmpty() || !format.hasKeys()) {
            String marked = format.hasKeys() || format == Format.BINARY ? text : new SecretLines(old).mark(text);
            requireMarkedLines(file, old, marked);
            return marked.equals(text) ? content : Documents.read(content).encoded(marked);
        }

        Document replacement;
        try {
            replacement = Document.stored(file, format, content, limits);
        } catch (InvalidDocumentException e) {
            // The encryption fails too, and its message has the details. They could quote a secret that lost its mark.
            if (SecretSyntax.findEncrypted(old).stream()
                    .allMatch(new TreeSet<>(SecretSyntax.findEncrypted(text))::contains)) return content;
            throw new InvalidDocumentException(
                    e.line(),
                    e.column(),
                    "not valid " + format + " (details are omitted, because the file has secrets)");
        }
        return KeyEdits.mapped(replacement, new SecretPositions(replaced.get(), replacement)::mark);
    }

    /** Returns an earlier content with a mark before each value that is a secret in {@code current}. Unlike a replacement, it is never refused. */
    public static Bytes restoreKeepingSecrets(Document current, Document earlier) {
        if (SecretSyntax.isEncryptedFile(TextFile.shown(current.bytes())))
            return markWholeFile(earlier.bytes(), earlier.format() == Format.BINARY);
        if (earlier.format() == Format.BINARY) return earlier.bytes();
        if (earlier.keys() == null)
            return Documents.read(earlier.bytes()).encoded(new SecretLines(current.text()).mark(earlier.text()));
        try {
            return KeyEdits.mapped(earlier, new SecretPositions(current, earlier)::mark);
        } catch (AttuneException e) {
            // The earlier value was a placeholder in a list.
            if (e.code() != ErrorCode.FAILED_PRECONDITION) throw e;
            return earlier.bytes();
        }
    }

    /** Without keys, a secret that is not where it was cannot be found, so the author must set its mark. */
    private static void requireMarkedLines(String file, String old, String text) {
        List<String> exposed = new SecretLines(old).findPlaintext(new SecretLines(text));
        if (!isSecret(text))
            throw new AttuneException(
                    ErrorCode.FAILED_PRECONDITION,
                    file + ": has secrets, and the new content marks none (expected: " + MARK
                            + " before each secret; attune put --plaintext replaces the file as it is)");
        if (!exposed.isEmpty())
            throw new AttuneException(
                    ErrorCode.FAILED_PRECONDITION,
                    file + ": " + exposed.get(0) + " is a secret, and the new content does not mark it (expected: "
                            + MARK + " before each secret; attune put --plaintext replaces the file as it is)");
    }

    private static Optional<Document> parseIfKeysHaveSecrets(
            String file, Format format, Bytes content, ParseLimits limits) {
        try {
            return Optional.of(Document.stored(file, format, content, limits))
                    .filter(each -> each.values().stream().anyMatch(SecretMarks::isSecret));
        } catch (InvalidDocumentException otherFormat) {
            return Optional.empty();
        }
    }

    /** Returns whether a value has a mark or an encrypted part. */
    public static boolean isSecret(String value) {
        return hasMark(value) || value.contains(SecretSyntax.ENCRYPTED_START);
    }

    private static boolean hasMark(String text) {
        return text.contains(MARK) && MARKS.matcher(text).find();
    }

    /** Parsers quote the input they stop at, so their message is dropped when that may be a secret. */
    private static Document parse(
            String file, Format format, Bytes content, @Nullable String decoded, String text, ParseLimits limits) {
        try {
            return Document.read(file, format, content, decoded, limits);
        } catch (InvalidDocumentException e) {
            boolean nearMark = text.lines()
                    .skip(Math.max(0, e.line() - 2))
                    .limit(e.line() == 0 ? 0 : Math.min(2, e.line()))
                    .anyMatch(SecretMarks::hasMark);
            if (!nearMark) throw suggestFormat(e, file, Format.TEXT);
            throw new InvalidDocumentException(
                    e.line(),
                    e.column(),
                    "not valid " + format + " near a " + MARK + " mark (expected: " + suggestFix(format, e.problem())
                            + ")");
        }
    }

    /** Returns constant advice for a parser's message. Even the name of a key may be part of a secret. */
    private static String suggestFix(Format format, String problem) {
        if (problem.startsWith("key appears twice") || problem.startsWith("Duplicate ")) return "each key only once";
        if (problem.startsWith("empty key") || problem.startsWith("empty name")) return "a key that is not empty";
        if (format == Format.XML) return "&lt; and &amp; in the value, or a CDATA section";
        if (BAD_ESCAPE.matcher(problem).find()) return "a valid escape, or two backslashes for one";
        if (format == Format.PROPERTIES) return "name=value, within the size limits";
        return "the whole value in quotes, as in \"" + MARK + "value\"";
    }

    /** Marks are renamed before parsing, which tells them from text that spells the same word with an escape. */
    private static Document encryptValues(
            String file, Format format, TextFile decoded, UnaryOperator<String> encrypt, ParseLimits limits) {
        String renamed = unusedMark(decoded.text());
        String text = MARKS.matcher(decoded.text()).replaceAll(renamed);
        String result;
        try {
            result = Documents.decode(KeyEdits.mapped(
                    Document.stored(file, format, decoded.encoded(text), limits),
                    (key, value) -> encryptValue(value, renamed, encrypt)));
        } catch (NotEditableException e) {
            // The message of this failure names the key, which may itself hold a mark.
            throw new AttuneException(
                    ErrorCode.INVALID_ARGUMENT,
                    "A value with a " + MARK + " mark cannot be encrypted where it is (expected: the value on one line,"
                            + " in double quotes; or " + MARK_THE_FILE + ")");
        }
        int left = result.indexOf(renamed);
        if (left >= 0)
            throw TextPosition.of(result, left)
                    .invalid(MARK
                            + (format == Format.XML
                                    ? " outside an attribute or the text of an innermost element below the root"
                                    : " in a comment, a key or an overridden line")
                            + " would be stored in plaintext" + " (expected: marks in values only; remove this one)");
        return Document.read(file, format, decoded.encoded(result), limits);
    }

    private static String unusedMark(String text) {
        int number = 0;
        while (text.contains("{secret" + number + "}")) number = number * 2 + 1;
        return "{secret" + number + "}";
    }

    private static String encryptValue(String value, String mark, UnaryOperator<String> encrypt) {
        if (value.startsWith(MARK) || value.startsWith(mark))
            return encrypt.apply(value.substring(value.indexOf('}') + 1).replace(mark, MARK));
        String[] pieces = value.split(Pattern.quote(mark), -1);
        StringBuilder result = new StringBuilder(pieces[0]);
        for (int i = 1; i < pieces.length; i++) {
            String before = pieces[i - 1];
            if (before.lastIndexOf("${") > before.lastIndexOf('}') || pieces[i].contains("${"))
                throw new InvalidDocumentException(
                        0,
                        0,
                        MARK + " inside or before a placeholder would encrypt the placeholder (expected: the secret in"
                                + " a key of its own, and a placeholder that refers to that key)");
            requireNoPathTemplate(before, pieces[i]);
            result.append(encrypt.apply(pieces[i]));
        }
        return result.toString();
    }

    /** Encrypting {@code /api/{secret}/x} would silently change it to {@code /api//x}. */
    private static void requireNoPathTemplate(String before, String after) {
        if (after.isEmpty() || (before.endsWith("/") && after.startsWith("/")))
            throw new InvalidDocumentException(
                    0,
                    0,
                    MARK + " inside a value looks like a template variable (expected: a secret after the mark; to keep"
                            + " it as text, write its brace as an escape of the format, such as \\u007b)");
    }

    private static String encryptLines(String text, UnaryOperator<String> encrypt) {
        StringBuilder result = new StringBuilder();
        Matcher marks = MARKS.matcher(text);
        Matcher rest = REST_OF_LINE.matcher(text);
        int position = 0;
        while (marks.find(position) && rest.find(marks.end())) {
            if (!new MarkedLine(text, marks.start()).endsSecretInText()) throw refuseContinuation(text, marks.start());
            result.append(text, position, marks.start())
                    .append(encrypt.apply(MARKS.matcher(rest.group()).replaceAll("")));
            position = rest.end();
        }
        return result.append(text, position, text.length()).toString();
    }

    /** In a properties file, the further lines of a pasted secret would become keys. */
    private static void requirePropertiesEnd(String text) {
        Matcher marks = MARKS.matcher(text);
        for (int position = 0; marks.find(position); ) {
            MarkedLine line = new MarkedLine(text, marks.start());
            if (!line.endsSecretInProperties())
                throw refuseContinuation(text, marks.start())
                        .and(
                                "write the next setting as name=value, because words with only a space between them may be part of the secret");
            position = line.end();
        }
    }

    private static InvalidDocumentException refuseContinuation(String text, int mark) {
        return TextPosition.of(text, mark)
                .invalid(
                        "this secret may continue on the next line, which would be stored in plaintext (expected: the whole secret directly after its mark, then another setting or an empty line; or "
                                + MARK_THE_FILE + ")");
    }
}
