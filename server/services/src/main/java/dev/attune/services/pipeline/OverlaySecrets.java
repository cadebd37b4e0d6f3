package dev.attune.services.pipeline;

import dev.attune.config.edit.KeyEdits;
import dev.attune.config.edit.SecretMarks;
import dev.attune.config.format.Document;
import dev.attune.config.format.Format;
import dev.attune.config.format.InvalidDocumentException;
import dev.attune.config.format.SecretSyntax;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import dev.attune.model.text.TextFile;
import dev.attune.services.files.FileSnapshot;
import dev.attune.services.memory.NodeLimits;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Marks the values that an overlay adds for keys which are secret in the default file. */
final class OverlaySecrets {
    private static final Pattern LONE_PLACEHOLDER = Pattern.compile("\\$\\{[^{}:]++}");

    private OverlaySecrets() {}

    /** Returns the next content of a file with these marks. A key that the overlay already has stays as it is. */
    static Bytes mark(FileSnapshot snapshot, Bytes content) {
        Coordinate file = snapshot.file();
        if (file.cluster().equals(Coordinate.DEFAULT_CLUSTER)) return content;
        Bytes defaults = snapshot.readOther(
                        new Coordinate(file.environment(), file.application(), Coordinate.DEFAULT_CLUSTER, file.file()))
                .readCurrentContent();
        if (!SecretSyntax.mayHaveEncrypted(defaults)) return content;
        Format format = snapshot.format();
        // A new overlay replaces the default file for its instances, so the rules of a replacement apply.
        if (snapshot.current() == 0)
            return SecretMarks.replaceKeepingSecrets(
                    file.file(), format, defaults, format, content, NodeLimits.parsing());
        try {
            Set<String> added = listKeys(parse(snapshot, defaults), SecretMarks::isSecret);
            added.removeAll(listKeys(parse(snapshot, snapshot.readCurrentContent()), value -> true));
            if (added.isEmpty() || TextFile.shown(content).startsWith(SecretSyntax.MARK)) return content;
            return KeyEdits.mapped(
                    parse(snapshot, content),
                    (key, value) -> added.contains(key) && needsMark(value) ? SecretSyntax.MARK + value : value);
        } catch (InvalidDocumentException e) {
            // The encryption reports it.
            return content;
        }
    }

    private static boolean needsMark(String value) {
        return !value.isEmpty()
                && !SecretMarks.isSecret(value)
                && !LONE_PLACEHOLDER.matcher(value).matches();
    }

    private static Document parse(FileSnapshot snapshot, Bytes content) {
        return Document.stored(snapshot.file().file(), snapshot.format(), content, NodeLimits.parsing());
    }

    private static Set<String> listKeys(Document content, Predicate<String> byValue) {
        return content.documents().stream()
                .flatMap(part -> part.keys().entrySet().stream())
                .filter(each -> byValue.test(each.getValue()))
                .map(Map.Entry::getKey)
                .collect(Collectors.toCollection(HashSet::new));
    }
}
