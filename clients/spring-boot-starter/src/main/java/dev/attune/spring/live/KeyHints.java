package dev.attune.spring.live;

import dev.attune.model.config.NearestKey;
import dev.attune.spring.live.SpringMetadata.Declaration;
import dev.attune.spring.source.KeyReadLog;
import dev.attune.spring.source.PropertyDiff;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.util.StringUtils;

/** Suggests what to write instead of a key, from Spring's metadata and the application's lookups. For one change. Not thread-safe. */
final class KeyHints {
    private final SpringMetadata metadata;
    private final KeyReadLog reads;
    private int suggestions;

    KeyHints(SpringMetadata metadata, KeyReadLog reads) {
        this.metadata = metadata;
        this.reads = reads;
    }

    /** Returns the words for a key that the metadata marks as deprecated; empty for any other. */
    String describeDeprecation(String key) {
        return findDeclaration(PropertyDiff.nameOf(key))
                .filter(Declaration::deprecated)
                .map(each -> each.replacement().isEmpty()
                        ? "deprecated"
                        : "deprecated, and replaced by " + each.replacement())
                .orElse("");
    }

    /** Returns whether the metadata declares keys below this one. */
    boolean isSection(String key) {
        return metadata.all().stream().anyMatch(each -> each.key().startsWith(key + "."));
    }

    /** Returns the replacement of a key, or the nearest known key. Empty if there is neither, or if the key itself is known. */
    String suggest(String key) {
        return suggest(key, known -> known);
    }

    /** Returns whether a feature's class or the metadata has a key, or neither has any setting of these switches. */
    boolean mayBeSetting(ConfigurationPropertyName name, List<PendingSwitch> switches) {
        if (switches.stream().anyMatch(each -> each.declares(name))
                || findDeclaration(name).isPresent()) return true;
        return switches.stream()
                .noneMatch(each -> each.hasSettingAmong(Stream.concat(each.settings().stream(), metadata.names())));
    }

    /** Works like {@link #suggest(String)}, but only with the keys of the features that these switches turn on. */
    String suggestWithin(String key, List<PendingSwitch> switches) {
        if (switches.stream().anyMatch(each -> each.declares(PropertyDiff.nameOf(key)))) return "";
        return suggest(key, known -> {
            known.removeIf(other -> switches.stream().noneMatch(each -> each.isBeside(PropertyDiff.nameOf(other))));
            switches.forEach(each -> each.settings().forEach(setting -> known.add(setting.toString())));
            return known;
        });
    }

    private String suggest(String key, UnaryOperator<Set<String>> select) {
        ConfigurationPropertyName name = PropertyDiff.nameOf(key);
        if (!reads.findReaders(Set.of(name)).isEmpty()) return "";
        Optional<Declaration> declared = findDeclaration(name);
        if (declared.isPresent()
                && (declared.get().deprecated() || !declared.get().holdsObjects())) return describeDeprecation(key);
        // Spring Cloud Gateway 5 has no metadata for the prefix of its earlier versions.
        String moved = key.replace("spring.cloud.gateway.", "spring.cloud.gateway.server.webflux.");
        if (!moved.equals(key) && findDeclaration(PropertyDiff.nameOf(moved)).isPresent())
            return "did you mean " + moved + "?";
        if (suggestions++ >= NearestKey.SUGGESTIONS_MAX) return "";
        Set<String> known = new LinkedHashSet<>(reads.listKeys());
        for (Declaration each : metadata.all()) {
            if (each.deprecated()) known.remove(each.key());
            else if (metadata.isInstalled(each)) known.add(each.isMap() ? moveInto(each.key(), key) : each.key());
        }
        return NearestKey.suggest(key, select.apply(known));
    }

    /** Returns the key with its first segments replaced by the name of a map, whose entries can have any name. */
    private static String moveInto(String map, String key) {
        int depth = StringUtils.countOccurrencesOf(map, ".") + 1;
        String[] parts = key.split("\\.", depth + 1);
        return parts.length > depth ? map + "." + parts[depth] : map;
    }

    /** Returns the declaration of a key, or of the map or list that contains it. */
    private Optional<Declaration> findDeclaration(ConfigurationPropertyName name) {
        Optional<Declaration> found = metadata.find(name);
        for (int size = name.getNumberOfElements() - 1; found.isEmpty() && size > 0; size--) {
            boolean list = name.isNumericIndex(size);
            found = metadata.find(name.chop(size)).filter(each -> list || each.isMap());
        }
        return found;
    }
}
