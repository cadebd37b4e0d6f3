package dev.attune.services.files.rules;

import dev.attune.config.format.InvalidDocumentException;
import dev.attune.config.format.KeyPatterns;
import dev.attune.config.schema.FileSchema;
import dev.attune.config.settings.EnvironmentSettings;
import dev.attune.config.settings.FileSettings;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.KeyPath;
import dev.attune.model.config.NearestKey;
import dev.attune.services.files.catalog.UnknownName;
import dev.attune.services.files.checks.Schemas;
import dev.attune.services.files.policies.OverrideKind;
import dev.attune.services.files.policies.PolicyFiles;
import dev.attune.services.files.policies.PolicyTexts;
import dev.attune.tuning.policy.RolloutPolicy;
import dev.attune.tuning.policy.TuningPolicy;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** Matches the rules of one application with its files, keys and policies. Not thread-safe. */
final class ApplicationRules {
    // A suggestion compares a name with every key.
    private static final int SUGGESTIONS_MAX = 20;

    private final ApplicationFiles files;
    private final Schemas schemas;
    private final List<PolicyFiles.Found> policies;
    private final Map<Coordinate, String> unreadable;
    private int suggestions;

    ApplicationRules(ApplicationFiles files, PolicyFiles policies, Schemas schemas) {
        this.files = files;
        this.schemas = schemas;
        this.policies = files.listPolicies(policies);
        this.unreadable = files.findUnreadable(policies);
    }

    List<Rule> list(EnvironmentSettings environment, long nowMillis) {
        List<Rule> rules = new ArrayList<>(listUnreadable());
        files.settings().forEach((name, settings) -> addSettings(name, settings, rules));
        for (PolicyFiles.Found each : policies) {
            if (each.policy() instanceof RolloutPolicy policy) addRolloutPolicy(each.file(), policy, rules);
            if (each.policy() instanceof TuningPolicy policy)
                for (String key : policy.keys())
                    rules.add(create(
                            Rule.Kind.TUNING_POLICY,
                            each.file().file(),
                            policy.metadata().name() + " (" + key + ")",
                            coverTunedKey(policy, key)));
        }
        for (String key : listOverrides(OverrideKind.PIN, nowMillis)) rules.add(describePin(key));
        for (String name : listOverrides(OverrideKind.PAUSE, nowMillis))
            rules.add(create(Rule.Kind.PAUSE, "", name, coverPolicy(name)));
        for (String each : environment.emergencyPolicies()) {
            String[] names = each.split("/", 2);
            if (names[0].equals(files.application()))
                rules.add(create(Rule.Kind.EMERGENCY_POLICY, "", names[1], coverPolicy(names[1])));
        }
        return rules;
    }

    List<Rule> listUnreadable() {
        return unreadable.entrySet().stream()
                .map(each -> create(
                        Rule.Kind.POLICY_FILE,
                        each.getKey().file(),
                        "",
                        Coverage.nothing("this version cannot read it: " + each.getValue())))
                .toList();
    }

    Rule describePin(String key) {
        boolean tuned = policies.stream()
                .anyMatch(each -> each.policy() instanceof TuningPolicy policy
                        && policy.keys().contains(key));
        return create(
                Rule.Kind.PIN,
                "",
                key,
                tuned ? Coverage.of("1 tuned key") : coverKeys(listConfiguration(), key, key::equals));
    }

    private List<String> listOverrides(OverrideKind kind, long nowMillis) {
        return kind.list(files.view(), files.environment(), files.application(), nowMillis).stream()
                .map(each -> each.part(2))
                .toList();
    }

    private Rule create(Rule.Kind kind, String file, String name, Coverage coverage) {
        return new Rule(kind, files.environment(), files.application(), file, name, coverage);
    }

    /** Leaves out a rule of a deleted file if another file has taken it over, or its schema is deleted too. */
    private void addSettings(String name, FileSettings settings, List<Rule> rules) {
        List<Coordinate> overlays = files.listOverlays(name);
        boolean deleted = overlays.isEmpty() && files.hasHistory(name);
        Optional<Coverage> missing = deleted
                ? Optional.of(new Coverage(Coverage.State.DELETED, "the file is deleted."))
                : findMissingFile(name);
        String schema = settings.schema();
        boolean obsolete = deleted
                && (files.listOverlays(schema).isEmpty()
                        || isInUse(other -> other.schema().equals(schema)));
        if (!schema.isEmpty() && !obsolete)
            rules.add(create(
                    Rule.Kind.SCHEMA,
                    name,
                    schema,
                    missing.or(() -> findMissingFile(schema))
                            .orElseGet(() -> coverSchema(
                                    files.listWithProfiles(name).stream()
                                            .filter(each -> each.file().equals(name)
                                                    || files.readSettings(each)
                                                            .schema()
                                                            .isEmpty())
                                            .toList(),
                                    schema))));
        for (String pattern : settings.environmentKeys())
            if (!deleted || !isInUse(other -> other.environmentKeys().contains(pattern)))
                rules.add(create(
                        Rule.Kind.ENVIRONMENT_KEY,
                        name,
                        pattern,
                        missing.orElseGet(() -> coverEnvironmentKey(files.listWithProfiles(name), pattern))));
    }

    /** For an imported key, the rule only keeps an override out. The imported file needs the rule too. */
    private Coverage coverEnvironmentKey(List<Coordinate> overlays, String pattern) {
        Predicate<String> matcher = matchEnvironmentKey(pattern);
        Optional<Coverage> own = count(overlays, matcher);
        if (own.isPresent()) return own.get();
        Set<Coordinate> all = files.addImports(overlays);
        List<Coordinate> imported =
                all.stream().filter(each -> !overlays.contains(each)).toList();
        for (Coordinate file : imported) {
            KeyPatterns theirs = new KeyPatterns(files.readSettings(file).environmentKeys());
            if (files.outline(file).keys().stream().filter(matcher).anyMatch(key -> !theirs.matchesAnySpelling(key)))
                return Coverage.nothing("the key comes from " + file.application() + "/" + file.file()
                        + ". Make it an environment key there too.");
        }
        return count(imported, matcher).orElseGet(() -> describeUnknown(all, pattern));
    }

    /** Any pattern keeps a promotion from copying a file without keys. */
    static Predicate<String> matchEnvironmentKey(String pattern) {
        Predicate<String> relaxed = KeyPatterns.compile(KeyPatterns.relax(pattern));
        return key -> key.equals(KeyPatterns.WHOLE_FILE) || relaxed.test(KeyPatterns.relax(key));
    }

    private boolean isInUse(Predicate<FileSettings> hasRule) {
        return files.list().stream()
                .anyMatch(each -> hasRule.test(files.settings().getOrDefault(each.file(), FileSettings.NONE)));
    }

    private Optional<Coverage> findMissingFile(String name) {
        return UnknownName.find(
                        "file",
                        name,
                        files.list().stream().map(Coordinate::file).toList())
                .map(unknown -> Coverage.nothing(unknown.describe()));
    }

    private Coverage coverSchema(List<Coordinate> overlays, String schema) {
        try {
            return Coverage.count(files.addImports(overlays).stream()
                            .mapToLong(file -> files.locate(schema, file.cluster())
                                    .map(found -> schemas.compile(
                                                    found, files.read(found).bytes())
                                            .countCheckedKeys(files.read(file)))
                                    .orElse(0)))
                    .orElse(Coverage.nothing("the file has no key that the schema describes."));
        } catch (InvalidDocumentException e) {
            return Coverage.nothing(e.getMessage() + ".");
        }
    }

    private void addRolloutPolicy(Coordinate source, RolloutPolicy policy, List<Rule> rules) {
        String name = policy.metadata().name();
        Set<Coordinate> all = listConfiguration();
        for (String pattern : policy.keys()) {
            Coverage coverage = coverKeys(all, pattern, new KeyPatterns(List.of(pattern))::covers);
            rules.add(create(Rule.Kind.ROLLOUT_POLICY, source.file(), name + " (" + pattern + ")", coverage));
        }
        if (!policy.guardsFrom().isEmpty())
            rules.add(create(
                    Rule.Kind.GUARDS_FROM, source.file(), policy.guardsFrom(), coverGuards(policy.guardsFrom())));
    }

    private Coverage coverGuards(String name) {
        boolean none = policies.stream()
                .anyMatch(each -> each.policy() instanceof TuningPolicy policy
                        && policy.metadata().name().equals(name)
                        && policy.guards().isEmpty());
        return none ? Coverage.nothing("that tuning policy has no guards.") : coverPolicy(name);
    }

    /** In a file with a schema, a policy may add its key. */
    private Coverage coverTunedKey(TuningPolicy policy, String key) {
        String name = policy.action().file();
        boolean mayAdd =
                !files.settings().getOrDefault(name, FileSettings.NONE).schema().isEmpty();
        return findMissingFile(name)
                .orElseGet(() ->
                        mayAdd ? Coverage.of("1 tuned key") : coverKeys(files.listOverlays(name), key, key::equals));
    }

    private Coverage coverPolicy(String name) {
        List<String> known = policies.stream()
                .map(PolicyFiles.Found::policy)
                .filter(TuningPolicy.class::isInstance)
                .map(each -> each.metadata().name())
                .toList();
        return Coverage.of("1 policy", UnknownName.find("tuning policy", name, known));
    }

    private Set<Coordinate> listConfiguration() {
        return files.addImports(files.list().stream()
                .filter(each -> !PolicyTexts.isPolicy(each) && !each.file().endsWith(FileSchema.SUFFIX))
                .toList());
    }

    private Optional<Coverage> count(Collection<Coordinate> among, Predicate<String> matcher) {
        return Coverage.count(among.stream()
                .mapToLong(file ->
                        files.outline(file).keys().stream().filter(matcher).count()));
    }

    private Coverage coverKeys(Collection<Coordinate> among, String pattern, Predicate<String> matcher) {
        return count(among, matcher).orElseGet(() -> describeUnknown(among, pattern));
    }

    private Coverage describeUnknown(Collection<Coordinate> among, String pattern) {
        return Coverage.nothing(new UnknownName("key", pattern, suggest(among, pattern)).describe());
    }

    /** Suggests a key, or a parent of keys. */
    private Optional<String> suggest(Collection<Coordinate> among, String pattern) {
        if (++suggestions > SUGGESTIONS_MAX) return Optional.empty();
        String stem = pattern.replaceFirst("\\.?\\*$", "");
        int depth = KeyPath.names(stem).size();
        Set<String> known = new LinkedHashSet<>();
        for (Coordinate file : among)
            for (String key : files.outline(file).keys()) {
                known.add(truncate(key, depth));
                int at = key.contains(stem) ? (key + ".").indexOf("." + stem + ".") : -1;
                if (at > 0) return Optional.of(key.substring(0, at + 1) + pattern);
            }
        return NearestKey.find(stem, known).map(nearest -> nearest + pattern.substring(stem.length()));
    }

    /** Returns the first segments of a key. Only one with brackets has to be split for that. */
    private static String truncate(String key, int depth) {
        if (key.indexOf('[') >= 0 || key.indexOf(']') >= 0 || depth == 0) {
            List<String> names = KeyPath.names(key);
            return KeyPath.join(names.subList(0, Math.min(depth, names.size())));
        }
        int end = -1;
        for (int i = 0; i < depth; i++) {
            end = key.indexOf('.', end + 1);
            if (end < 0) return key;
        }
        return key.substring(0, end);
    }
}
