package dev.attune.spring.source;

import dev.attune.client.config.Config;
import dev.attune.client.config.ConfigChange;
import dev.attune.client.config.ConfigSnapshot;
import dev.attune.client.config.KeptKeys;
import dev.attune.model.config.FileContent;
import dev.attune.model.config.NewPlaceholders;
import dev.attune.model.config.ProfileFiles;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MutablePropertySources;
import org.springframework.core.env.PropertySource;

/**
 * The files of one import location, arranged as Spring arranges bundled files: one property source per document,
 * highest precedence first. Thread-safe.
 *
 * <p>Releases change the documents, but the property sources stay. The n-th source shows the n-th document of the
 * snapshot that the reading thread sees, and surplus sources are empty. One empty source exists from the start, because
 * its position could not be determined later.
 */
final class ImportedFiles {
    private static final Log LOG = LogFactory.getLog(ImportedFiles.class);

    private final AttuneConnection connection;
    private final ImportSelection selection;
    private final Map<String, AttunePropertySource> sources = new HashMap<>();
    private volatile Layout layout;
    // Cached, because the connection takes a lock to look it up.
    private volatile @Nullable Config config;
    // A diff alternates between the active snapshot and another one for each key, so neither may evict the other.
    private volatile @Nullable View inForce;
    private volatile @Nullable View tried;

    /**
     * The mapping of documents to property sources.
     *
     * @param names the names of the property sources, in order
     * @param activation decides which documents are active; null during startup, when Spring decides that
     */
    private record Layout(List<String> names, @Nullable Activation activation) {}

    /** The documents of these files in one snapshot. */
    private record View(ConfigSnapshot state, Layout layout, List<PropertyDocument> documents) {}

    ImportedFiles(AttuneConnection connection, ImportSelection selection) {
        this.connection = connection;
        this.selection = selection;
        this.layout = new Layout(List.of(), null);
    }

    AttuneConnection connection() {
        return connection;
    }

    ImportSelection selection() {
        return selection;
    }

    /** Creates the property sources for the active snapshot, lowest precedence first, as Spring Boot expects. */
    synchronized List<PropertySource<?>> begin() {
        List<PropertyDocument> documents = connection.isReading() ? view().documents() : List.of();
        // Running instances reject such a release. A stored one must not stop an application that has always started
        // with it.
        for (PropertyDocument each : documents)
            each.findProblem()
                    .ifPresent(problem -> LOG.error(problem
                            + ". The application starts with the keys as the server reads them, which may be wrong."));
        List<String> names = new ArrayList<>();
        List<PropertySource<?>> all = new ArrayList<>();
        for (int i = 0; i <= documents.size(); i++) {
            AttunePropertySource next = newSource();
            names.add(next.getName());
            all.add(next);
        }
        layout = new Layout(List.copyOf(names), null);
        Collections.reverse(all);
        return all;
    }

    private AttunePropertySource newSource() {
        String name = selection.sourceName() + (sources.isEmpty() ? "" : " (" + (sources.size() + 1) + ")");
        AttunePropertySource made = new AttunePropertySource(name, this);
        sources.put(name, made);
        return made;
    }

    /** Returns the property source with this name, or null if it does not belong to this import. */
    synchronized @Nullable AttunePropertySource source(String name) {
        return sources.get(name);
    }

    /** Takes over the activation of documents from Spring, which has dropped the inactive ones at startup. */
    synchronized void follow(ConfigurableEnvironment environment, Activation activation) {
        if (layout.activation() != null) return;
        List<String> there = new ArrayList<>();
        for (PropertySource<?> each : environment.getPropertySources())
            if (sources.containsKey(each.getName())) there.add(each.getName());
        layout = new Layout(List.copyOf(there), activation);
    }

    /** Takes over early if the profiles reorder or replace files, because Spring has dropped the sources of inactive documents by their positions. */
    void order(ConfigurableEnvironment environment, Activation activation) {
        ConfigSnapshot state = view().state();
        if (!listFiles(state).equals(listFiles(state, activation))) follow(environment, activation);
    }

    /** Adds property sources until there is one for each document of a snapshot, plus a spare. */
    synchronized void makeRoom(ConfigSnapshot state, List<MutablePropertySources> environments) {
        Layout now = layout;
        if (now.activation() == null || now.names().isEmpty()) return;
        List<String> names = new ArrayList<>(now.names());
        int needed = documents(state, now).size() + 1;
        while (names.size() < needed) {
            String last = names.get(names.size() - 1);
            AttunePropertySource next = newSource();
            names.add(next.getName());
            for (MutablePropertySources all : environments) if (all.contains(last)) all.addAfter(last, next);
        }
        if (names.size() > now.names().size()) layout = new Layout(List.copyOf(names), now.activation());
    }

    /** Returns the document that a property source shows to the calling thread, or null if the source is empty. */
    @Nullable PropertyDocument document(String sourceName) {
        View view = view();
        int place = view.layout().names().indexOf(sourceName);
        return place < 0 || place >= view.documents().size()
                ? null
                : view.documents().get(place);
    }

    private View view() {
        Layout now = layout;
        ConfigSnapshot state = connection.view(selection.application(), config());
        boolean trying = connection.trial() != null && !connection.isActive(selection.application(), state);
        View last = trying ? tried : inForce;
        if (last != null && last.state() == state && last.layout().equals(now)) return last;
        View next = new View(state, now, documents(state, now));
        if (trying) tried = next;
        else inForce = next;
        return next;
    }

    private List<PropertyDocument> documents(ConfigSnapshot state, Layout now) {
        Activation activation = now.activation();
        return listAll(state).stream()
                .filter(each -> activation == null || activation.counts(each))
                .toList();
    }

    /** Returns the documents for all profiles. */
    private List<PropertyDocument> listAll(ConfigSnapshot state) {
        return listFiles(state).stream()
                .flatMap(file -> listAll(state, file).stream())
                .toList();
    }

    /** Returns the selected files, highest precedence first. */
    private List<String> listFiles(ConfigSnapshot state) {
        return listFiles(state, layout.activation());
    }

    private List<String> listFiles(ConfigSnapshot state, @Nullable Activation activation) {
        return activation == null || selection.profile() != null || selection.file() != null
                ? selection.of(state.files().keySet())
                : ProfileFiles.selectShared(
                        state.files().keySet(),
                        activation.profiles(),
                        String.valueOf(connection.properties().environment()));
    }

    /** A rejected or retained key comes from the release that has its last accepted value. */
    private List<PropertyDocument> listAll(ConfigSnapshot state, String file) {
        List<PropertyDocument> all = new ArrayList<>();
        List<KeptKeys> kept = state.keptKeys(file);
        for (KeptKeys keys : kept) read(keys.source()).forEach(each -> all.add(each.retain(keys::covers)));
        for (PropertyDocument each : read(state.files().get(file)))
            all.add(kept.isEmpty() ? each : each.retain(key -> kept.stream().noneMatch(keys -> keys.covers(key))));
        return all;
    }

    /** Returns the entries of the active documents that make Spring Boot load further files. */
    List<Map.Entry<String, String>> listDirectives(ConfigSnapshot state) {
        List<Map.Entry<String, String>> found = new ArrayList<>();
        for (PropertyDocument each : documents(state, layout))
            for (String key : each.names())
                if (PropertyDiff.isDirective(key)) found.add(Map.entry(key, String.valueOf(each.value(key))));
        return found;
    }

    /** Returns the keys whose values a change removes, each with its file. A list that is shortened or a key that is respelled stays. */
    Map<String, String> findRemoved(ConfigChange change) {
        Set<String> changed = changed(change);
        Map<String, String> removed = new HashMap<>();
        Set<ConfigurationPropertyName> overriding = new HashSet<>();
        List<String> loaded = listFiles(change.after());
        for (String file : listFiles(change.before())) {
            Set<ConfigurationPropertyName> remaining = new HashSet<>(overriding);
            boolean deleted = !loaded.contains(file);
            if (!deleted) listActiveKeys(change.after(), file).forEach(key -> remaining.add(nameOfWhole(key)));
            for (String key : listActiveKeys(change.before(), file)) {
                boolean selectsFiles = key.startsWith("spring.config.") || PropertyDiff.isDirective(key);
                if (changed.contains(key) && !remaining.contains(nameOfWhole(key)) && (deleted || !selectsFiles))
                    removed.put(key, file);
                overriding.add(nameOfWhole(key));
            }
        }
        return removed;
    }

    private static ConfigurationPropertyName nameOfWhole(String key) {
        return PropertyDiff.nameOf(KeptKeys.nameOf(key));
    }

    private List<String> listActiveKeys(ConfigSnapshot state, String file) {
        Activation activation = layout.activation();
        return listAll(state, file).stream()
                .filter(each -> activation == null || activation.counts(each))
                .flatMap(each -> each.values().keySet().stream())
                .toList();
    }

    private List<PropertyDocument> read(@Nullable FileContent file) {
        return file == null ? List.of() : connection.documents(selection.application(), file);
    }

    /** Returns why Spring Boot cannot read a release that the change brings. */
    Optional<String> findUnreadable(ConfigChange change) {
        List<String> known = listProblems(change.before());
        return listProblems(change.after()).stream()
                .filter(each -> !known.contains(each))
                .findFirst();
    }

    private List<String> listProblems(ConfigSnapshot state) {
        return listAll(state).stream()
                .flatMap(each -> each.findProblem().stream())
                .toList();
    }

    Set<String> listNewPlaceholders(ConfigChange change, Predicate<String> isSet, Predicate<String> isUnsafe) {
        return NewPlaceholders.find(
                listPlaceholders(change.before()), listPlaceholders(change.after()), isSet, isUnsafe);
    }

    /** Returns the keys of both sides of a change as they were released, for all profiles. */
    List<Map.Entry<String, String>> listWritten(ConfigChange change) {
        return Stream.of(change.before(), change.after())
                .flatMap(state -> listAll(state).stream())
                .map(PropertyDocument::content)
                .distinct()
                .flatMap(content -> DocumentReader.readAsWritten(content).stream())
                .toList();
    }

    int countAddedDocuments(ConfigChange change) {
        return listAll(change.after()).size() - listAll(change.before()).size();
    }

    private Set<Map.Entry<String, String>> listPlaceholders(ConfigSnapshot state) {
        Set<Map.Entry<String, String>> found = new HashSet<>();
        for (PropertyDocument each : listAll(state))
            each.values().forEach((name, value) -> {
                if (value.toString().contains("${")) found.add(Map.entry(name, value.toString()));
            });
        return found;
    }

    Config config() {
        Config known = config;
        if (known != null) return known;
        known = connection.config(selection.application());
        // During startup, a further import can replace the subscription.
        if (layout.activation() != null) config = known;
        return known;
    }

    /** Returns the names whose value in these files changes. */
    Set<String> changed(ConfigChange change) {
        Layout now = layout;
        Values before = new Values(documents(change.before(), now));
        Values after = new Values(documents(change.after(), now));
        Set<String> changed = new HashSet<>();
        before.addDifferent(after, changed);
        after.addDifferent(before, changed);
        return changed;
    }

    /** The merged values of several documents. */
    private static final class Values {
        private final Map<String, Object> first = new HashMap<>();
        // A list is taken from one document as a whole.
        private final Map<String, Object> ofLists = new HashMap<>();

        Values(List<PropertyDocument> documents) {
            Set<String> lists = new HashSet<>();
            for (PropertyDocument each : documents) {
                Set<String> own = new HashSet<>();
                for (String name : each.names()) {
                    Object value = Objects.requireNonNullElse(each.value(name), "");
                    first.putIfAbsent(name, value);
                    int bracket = name.indexOf('[');
                    if (bracket < 0 || lists.contains(name.substring(0, bracket))) continue;
                    own.add(name.substring(0, bracket));
                    ofLists.put(name, value);
                }
                lists.addAll(own);
            }
        }

        void addDifferent(Values other, Set<String> changed) {
            first.forEach((name, value) -> {
                if (!value.equals(other.first.get(name))) changed.add(name);
            });
            ofLists.forEach((name, value) -> {
                if (!value.equals(other.ofLists.get(name))) changed.add(name);
            });
        }
    }
}
