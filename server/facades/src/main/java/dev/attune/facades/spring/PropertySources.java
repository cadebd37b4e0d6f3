package dev.attune.facades.spring;

import com.google.common.base.Suppliers;
import com.google.common.collect.Maps;
import dev.attune.access.Principal;
import dev.attune.config.format.DerivedMemoryLimit;
import dev.attune.config.format.Document;
import dev.attune.config.format.Part;
import dev.attune.config.format.SpringScalars;
import dev.attune.config.format.WrittenNode;
import dev.attune.config.resolve.ExpansionLimit;
import dev.attune.facades.FollowedFiles;
import dev.attune.facades.ServedText;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.ConfigUpdate;
import dev.attune.model.config.FileContent;
import dev.attune.model.config.FileLayer;
import dev.attune.model.config.InstanceSpec;
import dev.attune.model.config.PackedKeys;
import dev.attune.services.base.memory.NodeLimits;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Orders an application's files as Spring Cloud Config does. Profile-specific files come first, starting with the last
 * profile, and then the general ones. Within each group, the application's files take precedence over the shared
 * application's. Thread-safe; does not block.
 */
final class PropertySources {
    /** The name of the shared application, and the base name of files that apply to every application. */
    static final String SHARED = "application";

    private static final List<String> SUFFIXES = List.of(".properties", ".yml", ".yaml", ".json", ".toml", ".xml");
    private static final Pattern CIPHER = Pattern.compile("\\{cipher}" + EncryptionRoutes.SELECTORS + "(?=\\{sealed:)");

    private static final long KEY_BYTES = 180;
    private static final int APPLICATIONS_MAX = 16;

    private final FollowedFiles followed;
    private final boolean verbatimBooleans;

    /** @param verbatimBooleans whether YAML's booleans keep their spelling */
    PropertySources(FollowedFiles followed, boolean verbatimBooleans) {
        this.followed = followed;
        this.verbatimBooleans = verbatimBooleans;
    }

    /**
     * One property source.
     *
     * @param kinds returns the types of its values, for which it may parse the file again
     */
    record Source(String name, Map<String, String> keys, Supplier<Map<String, WrittenNode.Kind>> kinds) {}

    /**
     * The files that were read for a client.
     *
     * @param applications the files by application, in order of precedence. The shared application is last
     */
    record Found(Set<String> profiles, Map<String, ConfigUpdate> applications) {
        List<ConfigUpdate> updates() {
            return List.copyOf(applications.values());
        }

        long revision() {
            return updates().stream().mapToLong(ConfigUpdate::revision).max().orElseThrow();
        }
    }

    /** Returns the applications of a request, in order of precedence: the last name first, and the shared application last. */
    static List<String> listApplications(String names) {
        List<String> all = new ArrayList<>(List.of(SHARED));
        for (String each : names.split(",", -1)) if (!all.contains(each.strip())) all.add(0, each.strip());
        if (all.size() > APPLICATIONS_MAX + 1)
            throw new AttuneException(
                    ErrorCode.INVALID_ARGUMENT, "name: too many applications (expected: <= " + APPLICATIONS_MAX + ")");
        return all;
    }

    /**
     * @param instances the client as an instance of each application
     * @param profiles the active profiles, separated by commas
     * @param revision a past revision; 0 for the current state
     */
    CompletableFuture<Found> of(Principal caller, List<InstanceSpec> instances, String profiles, long revision) {
        Set<String> active = Arrays.stream(profiles.split(",", -1))
                .map(String::strip)
                .filter(each -> !each.isEmpty())
                .collect(Collectors.toCollection(LinkedHashSet::new));
        // A refusal of the application's own files does not wait for the shared ones.
        CompletableFuture<Map<String, ConfigUpdate>> all = CompletableFuture.completedFuture(new LinkedHashMap<>());
        for (InstanceSpec each : instances) {
            CompletableFuture<ConfigUpdate> next = files(caller, each, revision);
            all = all.thenCompose(found -> next.thenApply(update -> {
                found.put(each.application(), update);
                return found;
            }));
        }
        return all.thenApply(found -> new Found(active, found));
    }

    /** Returns what follows a file's base name for these profiles, in order of precedence. */
    static List<String> listEndings(Set<String> active) {
        List<String> endings = new ArrayList<>();
        for (String profile : active) endings.add(0, "-" + profile);
        endings.add("");
        return endings;
    }

    /** Parses the files; the source that takes precedence comes first. See {@link ServedText#of(FileContent, boolean)}. */
    List<Source> parse(Found found, boolean escaped) {
        Set<String> active = found.profiles;
        List<Source> sources = new ArrayList<>();
        DerivedMemoryLimit limit = ExpansionLimit.forStoredFiles(NodeLimits.parsing());
        for (String ending : listEndings(active))
            for (FileLayer layer : listLayers(found, ending))
                documents(layer, active, escaped, source -> {
                    limit.count(KEY_BYTES * source.keys.size());
                    limit.countText(PackedKeys.countCharacters(source.keys));
                    sources.add(source);
                });
        return sources;
    }

    /** Returns the files with this ending and their imports, in order of precedence. */
    private static List<FileLayer> listLayers(Found found, String ending) {
        List<FileLayer> layers = new ArrayList<>();
        for (ConfigUpdate update : found.updates()) {
            Map<String, FileContent> files = Maps.uniqueIndex(update.files(), FileContent::file);
            for (String name : found.applications.keySet())
                for (String suffix : SUFFIXES) {
                    FileContent file = files.get(name + ending + suffix);
                    if (file != null) layers.addAll(file.layers());
                }
        }
        // A shared file that one application imports must not override the next application.
        if (found.applications.size() > 2)
            layers.sort(Comparator.comparing(each -> each.file().application().equals(SHARED)));
        return layers;
    }

    /**
     * Adds the documents of a file that apply to these profiles. Later documents take precedence.
     */
    private void documents(FileLayer layer, Set<String> active, boolean escaped, Consumer<Source> sources) {

        Document document = Document.of(layer, NodeLimits.parsing());
        List<Part> documents = SpringScalars.read(document, verbatimBooleans);
        Supplier<List<Map<String, WrittenNode.Kind>>> kinds =
                Suppliers.memoize(() -> SpringScalars.listKinds(Document.of(layer, NodeLimits.parsing())));
        for (int i = documents.size() - 1; i >= 0; i--) {
            if (!document.documents().get(i).isFor(active)) continue;
            Map<String, String> keys = new LinkedHashMap<>();
            documents.get(i).keys().forEach((key, value) -> keys.put(key, filled(layer, value, escaped)));
            keys.keySet().removeIf(key -> key.startsWith("attune.import"));
            String place = documents.size() == 1 ? "" : " (document #" + i + ")";
            int index = i;
            sources.accept(new Source(
                    "attune:" + layer.file() + place, keys, () -> kinds.get().get(index)));
        }
    }

    /**
     * Fills in secrets and references. A value that Attune encrypted may have Spring's cipher prefix, which is removed.
     */
    private static String filled(FileLayer layer, String value, boolean escaped) {
        Matcher mark = CIPHER.matcher(value);
        String unmarked = mark.lookingAt() ? value.substring(mark.end()) : value;
        return escaped ? layer.filled(unmarked) : ServedText.fill(layer, unmarked);
    }

    /** Reads the files of an application; none if the caller may not see it. */
    private CompletableFuture<ConfigUpdate> files(Principal caller, InstanceSpec instance, long revision) {
        try {
            return revision == 0 ? followed.now(caller, instance, Set.of()) : followed.asOf(caller, instance, revision);
        } catch (AttuneException e) {
            if (e.code() != ErrorCode.NOT_FOUND) throw e;
            return CompletableFuture.completedFuture(FollowedFiles.NO_FILES);
        }
    }
}
