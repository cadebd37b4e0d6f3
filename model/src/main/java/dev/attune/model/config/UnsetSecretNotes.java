package dev.attune.model.config;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Tells a client which secrets its files lack, because they have no value. A note is an empty entry of {@link FileLayer#replaced}, which
 * matches nothing in the content and is stored in the offline cache.
 */
public final class UnsetSecretNotes {
    private static final String START = "{unset:";

    private UnsetSecretNotes() {}

    /** Returns the layer with a note for each secret, which is given as a file, or as {@code KEY in FILE}. */
    public static FileLayer add(FileLayer layer, Collection<String> secrets) {
        if (secrets.isEmpty()) return layer;
        Map<String, String> replaced = new LinkedHashMap<>(layer.replaced());
        secrets.forEach(each -> replaced.put(START + each, ""));
        return new FileLayer(layer.file(), layer.release(), layer.text(), layer.keys(), replaced, layer.fixed());
    }

    /** Returns a file that has layers with the notes in the first one. */
    public static FileContent add(FileContent file, Collection<String> secrets) {
        List<FileLayer> layers = new ArrayList<>(file.layers());
        layers.set(0, add(layers.get(0), secrets));
        return new FileContent(
                file.file(),
                file.cluster(),
                file.release(),
                file.revision(),
                file.sha256(),
                file.text(),
                file.keys(),
                layers);
    }

    /** Returns a warning that names the secrets, except imported ones that a file overrides; empty if there are none. */
    public static Optional<String> describe(Collection<FileContent> files) {
        Set<String> names = new TreeSet<>();
        for (FileContent file : files)
            for (FileLayer layer : file.layers())
                for (String piece : layer.replaced().keySet()) {
                    if (!piece.startsWith(START)) continue;
                    String name = piece.substring(START.length());
                    if (file.keys() == null || !file.keys().containsKey(name.replaceFirst(" in \\S+$", "")))
                        names.add(name);
                }
        return names.isEmpty()
                ? Optional.empty()
                : Optional.of("starting without these secrets, which have no value: " + String.join(", ", names));
    }
}
