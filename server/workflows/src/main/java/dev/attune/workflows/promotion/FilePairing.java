package dev.attune.workflows.promotion;

import com.google.common.collect.BiMap;
import com.google.common.collect.HashBiMap;
import dev.attune.config.format.Format;
import dev.attune.config.release.FileKeys;
import dev.attune.config.release.Pointer;
import dev.attune.config.settings.ProfileRules;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.ProfileFiles;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Pairs the files of two environments. Files have the same name, except that {@code application-qa.yml} of {@code qa} belongs to
 * {@code application-prod.yml} of {@code prod}. One instance serves one request. Not thread-safe; blocks.
 */
final class FilePairing {
    private final KeyspaceClient store;
    private final PromotionScope scope;
    private final Map<List<String>, Set<String>> names = new HashMap<>();
    private final Map<String, BiMap<String, String>> targetsByApplication = new HashMap<>();

    FilePairing(KeyspaceClient store, PromotionScope scope) {
        this.store = store;
        this.scope = scope;
    }

    PromotionScope scope() {
        return scope;
    }

    /** Returns whether a file of the target is in the scope, under its own name or that of its source. */
    boolean includes(Coordinate target) {
        return scope.includes(target.application(), target.cluster())
                && (scope.file().isEmpty()
                        || scope.file().equals(target.file())
                        || scope.file().equals(toSource(target).file()))
                && toTarget(toSource(target)).equals(target);
    }

    Coordinate toSource(Coordinate target) {
        String name = target.file();
        if (isNamedAfter(name, scope.to()))
            name = listTargets(target.application()).inverse().getOrDefault(name, name);
        return new Coordinate(scope.from(), target.application(), target.cluster(), name);
    }

    Coordinate toTarget(Coordinate source) {
        String name = source.file();
        if (isNamedAfter(name, scope.from()))
            name = listTargets(source.application()).getOrDefault(name, name);
        return new Coordinate(scope.to(), source.application(), source.cluster(), name);
    }

    private static boolean isNamedAfter(String file, String environment) {
        return ProfileFiles.stem(file).endsWith("-" + environment);
    }

    private BiMap<String, String> listTargets(String application) {
        return targetsByApplication.computeIfAbsent(application, this::pair);
    }

    /** A source that has a file for the target's profile too is paired by names. */
    private BiMap<String, String> pair(String application) {
        Set<String> sources = listNames(scope.from(), application);
        Set<String> targets = listNames(scope.to(), application);
        List<String> ofProfile = ProfileFiles.select(sources, scope.from());
        BiMap<String, String> pairs = HashBiMap.create();
        for (String name : sources) {
            if (!isNamedAfter(name, scope.from())) continue;
            String stem = ProfileFiles.stem(name);
            String otherStem = stem.substring(0, stem.length() - scope.from().length()) + scope.to();
            String other = otherStem + name.substring(stem.length());
            Predicate<String> isOther = each -> ProfileFiles.stem(each).equals(otherStem);
            if (sources.stream().anyMatch(isOther)) continue;
            Optional<String> found = targets.contains(other)
                    ? Optional.of(other)
                    : targets.stream()
                            .filter(each -> isOther.test(each) && Format.of(each) == Format.of(name))
                            .findFirst();
            boolean paired = found.isPresent() || (ofProfile.contains(name) && !targets.contains(name));
            if (paired && !pairs.containsValue(found.orElse(other))) pairs.put(name, found.orElse(other));
        }
        return pairs;
    }

    private Set<String> listNames(String environment, String application) {
        return names.computeIfAbsent(
                List.of(environment, application),
                absent -> store.range(FileKeys.pointers(environment, application), ReadLevel.LINEARIZABLE).stream()
                        .filter(each -> !Pointer.decode(each).isDeleted())
                        .map(each -> FileKeys.parse(each.key()).file().file())
                        .collect(Collectors.toCollection(TreeSet::new)));
    }

    /** Returns the files whose rules a profile's file inherits. */
    List<String> listBases(Coordinate file) {
        return file.file().indexOf('-') < 0
                ? List.of()
                : ProfileRules.listBases(listNames(file.environment(), file.application()), file.file());
    }
}
