package dev.attune.services.write.plan;

import dev.attune.api.warnings.WarningCode;
import dev.attune.config.edit.KeyEdit;
import dev.attune.config.edit.KeyEdits;
import dev.attune.config.edit.SecretMarks;
import dev.attune.config.format.Document;
import dev.attune.config.format.Part;
import dev.attune.config.release.Lookup;
import dev.attune.config.settings.ProfileRules;
import dev.attune.http.Accidents;
import dev.attune.http.RequestWarnings;
import dev.attune.model.config.Coordinate;
import dev.attune.services.files.FileSnapshot;
import dev.attune.services.files.imports.ImportGraph;
import dev.attune.services.files.imports.ReferenceBinder;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Instances take a list whole from one layer. So before an edit of one element, a content needs its own copy of a list that it inherits. Blocks. */
public final class InheritedLists {
    private static final Pattern INDEX = Pattern.compile("\\[(\\d+|\\+)]");

    private InheritedLists() {}

    /** Returns the outermost list that a key is in. */
    public static Optional<String> findList(String key) {
        Matcher index = INDEX.matcher(key);
        return index.find() ? Optional.of(key.substring(0, index.start())) : Optional.empty();
    }

    /** Returns the content with the inherited elements of the list that an edit is about to write to. */
    public static Document copyInto(FileSnapshot snapshot, Document content, KeyEdit edit) {
        String list = findList(edit.key()).orElse("");
        if (list.isEmpty() || edit.value() == null || content.keys() == null || hasOwn(content, list, edit))
            return content;
        Map<String, String> elements = listLayers(snapshot, content).stream()
                .map(layer -> select(layer, list))
                .filter(found -> !found.isEmpty())
                .findFirst()
                .orElse(Map.of());
        if (elements.isEmpty() || elements.equals(Map.of(list, ""))) return content;
        if (elements.containsKey(list) || elements.values().stream().anyMatch(SecretMarks::isSecret)) {
            Accidents.refuse(
                    WarningCode.HIDES_KEYS,
                    "This edit drops the inherited elements of " + list
                            + ", which cannot be copied, because they are one value or contain a secret. Set the whole list.");
            return content;
        }
        KeyEdits.requireAffordable(
                elements.size(), content.bytes().size() + elements.toString().length());
        Document result = content;
        for (Map.Entry<String, String> each : elements.entrySet())
            result = KeyEdits.apply(result, new KeyEdit(each.getKey(), each.getValue(), null, edit.profile()));
        RequestWarnings.addNote(snapshot.file() + " now has its own copy of the inherited list " + list
                + ". Later changes of the original do not reach it.");
        return result;
    }

    private static boolean hasOwn(Document content, String list, KeyEdit edit) {
        for (Part each : content.documents()) {
            boolean edited = edit.profile() == null
                    ? each.isForAll() || content.documents().size() == 1
                    : each.scope().equals(edit.profile());
            if (edited && !select(each.keys(), list).isEmpty()) return true;
        }
        return false;
    }

    private static Map<String, String> select(Map<String, String> keys, String list) {
        Map<String, String> found = new LinkedHashMap<>();
        keys.forEach((key, value) -> {
            if (key.equals(list) || key.startsWith(list + "[")) found.put(key, value);
        });
        return found;
    }

    /** Returns the keys of a content for all profiles, of its imports, and of the base files of a profile's file, highest precedence first. */
    private static List<Map<String, String>> listLayers(FileSnapshot snapshot, Document content) {
        List<Map<String, String>> layers = new ArrayList<>();
        addLayers(layers, snapshot, content);
        Coordinate file = snapshot.file();
        if (!file.file().contains("-")) return layers;
        List<String> names =
                ImportGraph.readFiles(snapshot.view(), file.environment(), file.application()).keySet().stream()
                        .map(Coordinate::file)
                        .distinct()
                        .toList();
        for (String base : ProfileRules.listBases(names, file.file())) {
            Lookup.order(file.cluster(), "").stream()
                    .map(overlay ->
                            snapshot.readOther(new Coordinate(file.environment(), file.application(), overlay, base)))
                    .filter(each -> each.current() > 0)
                    .findFirst()
                    .ifPresent(found -> addLayers(layers, found, found.parse(found.readRelease(found.current()))));
        }
        return layers;
    }

    private static void addLayers(List<Map<String, String>> layers, FileSnapshot snapshot, Document content) {
        layers.add(Objects.requireNonNullElse(content.keys(), Map.of()));
        layers.addAll(ReferenceBinder.listImportedKeys(snapshot, content));
    }
}
