package dev.attune.services.files.secrets;

import dev.attune.config.change.Change;
import dev.attune.config.format.Document;
import dev.attune.config.format.Format;
import dev.attune.config.format.SecretSyntax;
import dev.attune.config.release.FileKeys;
import dev.attune.config.release.Pointer;
import dev.attune.config.release.StoredRelease;
import dev.attune.config.resolve.FileName;
import dev.attune.config.resolve.References;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.kv.Operation;
import dev.attune.model.text.TextFile;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.base.memory.NodeLimits;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * Finds the file of an application in which a secret is written, or was in a retained release. An encrypted value names only its application,
 * and imports, references and placeholders take it anywhere. It reads only as much as the lookups need, and each content once. Not thread-safe.
 */
final class SecretLocator {
    private static final Pattern WORD = Pattern.compile("sealed");

    private final KeyspaceClient store;
    private final String environment;
    private final String application;
    private final Predicate<Coordinate> selected;
    private final Map<Coordinate, Pointer> files = new LinkedHashMap<>();
    private final Map<String, Coordinate> filesBySecret = new HashMap<>();
    private final Deque<Runnable> searches = new ArrayDeque<>();

    /**
     * @param selected the files to search
     * @param level with {@code STALE}, a lookup waits for no other thread or node
     */
    SecretLocator(
            KeyspaceClient store,
            String environment,
            String application,
            Predicate<Coordinate> selected,
            ReadLevel level) {
        this.store = store;
        this.environment = environment;
        this.application = application;
        this.selected = selected;
        searches.add(() -> searchServed(level));
        searches.add(this::searchHistory);
    }

    /** Also searches the contents of change requests, and returns this locator. */
    SecretLocator withChanges() {
        searches.add(this::searchChanges);
        return this;
    }

    /**
     * Also searches the references of the environment's served releases, and returns this locator. A reference keeps its value after the
     * release that had it is deleted, and names the file.
     */
    SecretLocator withReferences() {
        searches.add(this::searchReferences);
        return this;
    }

    Optional<Coordinate> find(MatchResult encrypted) {
        String id = ValueCipher.readId(encrypted);
        while (!filesBySecret.containsKey(id) && !searches.isEmpty())
            searches.remove().run();
        return Optional.ofNullable(filesBySecret.get(id));
    }

    /** Adds a content that the store may not have. */
    void add(Coordinate file, Format format, Bytes content) {
        if (!selected.test(file)) return;
        String text = TextFile.shown(content);
        long words = WORD.matcher(text).results().count();
        // Some tools write an encrypted value with escape sequences.
        if (words > 0 && addSecrets(file, text) < words && format.hasKeys())
            Document.storedOrBinary(
                            file.file(), format, content, NodeLimits.parsing().forDelivery())
                    .values()
                    .forEach(value -> addSecrets(file, value));
    }

    private int addSecrets(Coordinate file, String text) {
        List<MatchResult> found = SecretSyntax.ENCRYPTED.matcher(text).results().toList();
        found.forEach(each -> filesBySecret.putIfAbsent(ValueCipher.readId(each), file));
        return found.size();
    }

    private void addRelease(Coordinate file, KeyValue stored) {
        StoredRelease release = StoredRelease.decode(stored);
        add(file, release.formatOf(file.file()), release.release().text());
    }

    private void searchServed(ReadLevel level) {
        for (KeyValue each : store.range(FileKeys.pointers(environment, application), level)) {
            Coordinate file = FileKeys.parse(each.key()).file();
            if (selected.test(file)) files.put(file, Pointer.decode(each));
        }
        files.forEach((file, pointer) -> {
            for (long number : pointer.served())
                store.one(FileKeys.release(file, number), ReadLevel.STALE).ifPresent(each -> addRelease(file, each));
        });
    }

    private void searchHistory() {
        files.forEach((file, pointer) -> store.each(
                FileKeys.releases(file, 1, pointer.latest() + 1),
                Integer.MAX_VALUE,
                ReadLevel.STALE,
                each -> addRelease(file, each)));
    }

    private void searchReferences() {
        for (String name : listApplications())
            for (KeyValue pointer : store.range(FileKeys.pointers(environment, name), ReadLevel.STALE)) {
                Coordinate file = FileKeys.parse(pointer.key()).file();
                for (long number : Pointer.decode(pointer).served())
                    store.one(FileKeys.release(file, number), ReadLevel.STALE)
                            .map(each -> References.foreign(
                                    StoredRelease.decode(each).bindings()))
                            .ifPresent(
                                    bound -> bound.forEach((reference, value) -> addReference(file, reference, value)));
            }
    }

    private List<String> listApplications() {
        List<String> names = new ArrayList<>();
        KeyRange rest = FileKeys.ofEnvironment(environment);
        while (true) {
            Operation.Range first =
                    Operation.Range.of(rest).withView(Operation.View.KEYS_ONLY).withLimit(1);
            List<KeyValue> found = store.found(first, ReadLevel.STALE).keyValues();
            if (found.isEmpty()) return names;
            String name = FileKeys.parse(found.get(0).key()).file().application();
            names.add(name);
            rest = new KeyRange(FileKeys.ofApplication(environment, name).end(), rest.end());
        }
    }

    private void addReference(Coordinate from, String reference, String value) {
        if (!value.contains(SecretSyntax.ENCRYPTED_START)) return;
        FileName name = FileName.parse(from.application(), reference.substring(0, reference.indexOf('#')));
        if (!name.application().equals(application)) return;
        Coordinate source = new Coordinate(environment, application, from.cluster(), name.file());
        if (store.one(FileKeys.pointer(source), ReadLevel.STALE).isEmpty())
            source = new Coordinate(environment, application, Coordinate.DEFAULT_CLUSTER, name.file());
        if (selected.test(source)) addSecrets(source, value);
    }

    private void searchChanges() {
        store.each(Change.all(environment), Integer.MAX_VALUE, ReadLevel.STALE, each -> {
            Change change = Change.decode(each.value());
            for (int i = 0; i < change.edits().size(); i++) {
                Coordinate file = change.file(environment, change.edits().get(i));
                if (file.application().equals(application) && selected.test(file))
                    store.one(Change.textKey(environment, change.id(), i), ReadLevel.STALE)
                            .ifPresent(text -> add(file, Format.TEXT, text.value()));
            }
        });
    }
}
