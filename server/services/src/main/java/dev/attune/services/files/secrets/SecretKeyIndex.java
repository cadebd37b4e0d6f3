package dev.attune.services.files.secrets;

import dev.attune.config.edit.NamedValue;
import dev.attune.config.format.Document;
import dev.attune.config.format.SecretSyntax;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.Names;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.kv.Operation;
import dev.attune.model.kv.SystemKeys;
import dev.attune.services.base.keyspace.StoreView;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Records which keys of each file are secret, so that a write need not read the other files of its application. An entry has one {@link
 * NamedValue#field} on each line. A key stays in it after its removal and that of its file, until the file gets a plaintext value for it.
 */
public final class SecretKeyIndex {
    private static final String FOLDER = "secret-key/";
    private static final int FIELDS_MAX = 10_000;

    private SecretKeyIndex() {}

    /** Returns the secret keys of an application by their files. For most applications, that is one read of an empty range. */
    public static Map<Coordinate, Set<String>> read(StoreView view, String environment, String application) {
        Bytes folder = SystemKeys.join(FOLDER, environment, "/", application, "/");
        Map<Coordinate, Set<String>> files = new LinkedHashMap<>();
        for (KeyValue each : view.range(KeyRange.prefix(folder))) {
            String[] path = each.key().toUtf8().substring(folder.size()).split("/", 2);
            files.put(new Coordinate(environment, application, path[0], Names.fromSegment(path[1])), decode(each));
        }
        return files;
    }

    /** Returns the secret keys of a content. A field that is public in some elements of a list says nothing about a further element. */
    public static Set<String> listFields(Document content) {
        Set<String> fields = new TreeSet<>();
        if (!SecretSyntax.mayHaveEncrypted(content.bytes())) return fields;
        List<NamedValue> values = NamedValue.list(content);
        for (NamedValue each : values) if (each.isSecret()) fields.add(each.field());
        for (NamedValue each : values)
            if (each.isInList() && SecretSyntax.isLiteral(each.value())) fields.remove(each.field());
        return fields;
    }

    /** Returns the write that brings the entry of a file up to date with its next content, unless it is. */
    public static List<Operation> plan(StoreView view, Coordinate file, Document next) {
        Set<String> fields = listFields(next);
        // The view remembers that the application has no entries.
        boolean any = view.firstKey(
                        KeyRange.prefix(SystemKeys.join(FOLDER, file.environment(), "/", file.application(), "/")))
                .isPresent();
        Set<String> stored =
                any ? view.get(key(file)).map(SecretKeyIndex::decode).orElse(Set.of()) : Set.of();
        if (!stored.isEmpty() && stored.size() < FIELDS_MAX) {
            Set<String> absent = new TreeSet<>(stored);
            for (NamedValue each : NamedValue.list(next))
                if (SecretSyntax.isLiteral(each.value())) absent.remove(each.field());
            fields.addAll(absent);
        }
        if (fields.equals(stored)) return List.of();
        return List.of(fields.isEmpty() ? Operation.Delete.of(key(file)) : put(file, fields));
    }

    public static Operation put(Coordinate file, Set<String> fields) {
        return Operation.Put.of(key(file), Bytes.utf8(String.join("\n", fields)));
    }

    public static Bytes key(Coordinate file) {
        return SystemKeys.join(
                FOLDER,
                file.environment(),
                "/",
                file.application(),
                "/",
                file.cluster(),
                "/",
                Names.toSegment(file.file()));
    }

    private static Set<String> decode(KeyValue entry) {
        return Set.copyOf(entry.value().toUtf8().lines().toList());
    }
}
