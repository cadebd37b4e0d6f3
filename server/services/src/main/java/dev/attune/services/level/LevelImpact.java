package dev.attune.services.level;

import dev.attune.access.FilePermissions;
import dev.attune.access.Verb;
import dev.attune.api.cluster.LevelPreview;
import dev.attune.config.flags.FlagFileValidator;
import dev.attune.config.format.DataFiles;
import dev.attune.config.format.Document;
import dev.attune.config.format.InvalidDocumentException;
import dev.attune.config.format.SecretSyntax;
import dev.attune.config.format.YamlTags;
import dev.attune.config.schema.FileSchema;
import dev.attune.config.settings.CompatibilityLevel.Behavior;
import dev.attune.config.template.TemplateRenderer;
import dev.attune.model.AttuneException;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.FreeText;
import dev.attune.services.files.FileView;
import dev.attune.services.memory.NodeLimits;
import dev.attune.services.policies.PolicyTexts;
import dev.attune.services.secrets.Secrets;
import dev.attune.signals.expression.Language;
import dev.attune.tuning.decision.Mode;
import dev.attune.tuning.policy.Method;
import dev.attune.tuning.policy.PolicyException;
import dev.attune.tuning.policy.PolicyReader;
import dev.attune.tuning.policy.TuningPolicy;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Collects the files and tokens that some behaviors would affect. Not thread-safe. */
final class LevelImpact {
    private static final int LISTED_MAX = 50;

    private final List<Behavior> behaviors;
    private final Map<String, FilePermissions> tokens;
    private final Map<String, FilePermissions> unaffectedTokens;
    private final Map<Behavior, List<String>> listed = new EnumMap<>(Behavior.class);
    private final Map<Behavior, Integer> counts = new EnumMap<>(Behavior.class);

    LevelImpact(List<Behavior> behaviors, Map<String, FilePermissions> tokens) {
        this.behaviors = behaviors;
        this.tokens = tokens;
        this.unaffectedTokens = new TreeMap<>(tokens);
    }

    /** @param schema reads the schema of the file, if it has one */
    void inspect(Coordinate file, FileView view, Supplier<Optional<FileSchema>> schema) {
        if (behaviors.contains(Behavior.OVERLAY_GRANTS)) findWidenedGrants(file);
        Document content;
        try {
            content = Document.stored(file.file(), view.format(), view.release().text(), NodeLimits.parsing());
        } catch (InvalidDocumentException e) {
            // It was released under earlier rules, and is served without keys at every level.
            return;
        }
        for (Behavior each : behaviors) if (affects(each, content)) add(each, file.toString());
        if (behaviors.contains(Behavior.SCHEMAS_MATCH_SPELLINGS) && violatesInOtherSpelling(content, schema))
            add(Behavior.SCHEMAS_MATCH_SPELLINGS, file.toString());
        for (String token : List.copyOf(unaffectedTokens.keySet())) {
            FilePermissions permissions = unaffectedTokens.getOrDefault(token, FilePermissions.NONE);
            if (!permissions.allows(Verb.READ, file) || !Secrets.isMasked(file, content.text(), permissions)) continue;
            add(Behavior.UNREADABLE_SECRETS_FAIL, "token " + token + ", which may not read the secrets of " + file);
            unaffectedTokens.remove(token);
        }
    }

    private static boolean violatesInOtherSpelling(Document content, Supplier<Optional<FileSchema>> schema) {
        try {
            schema.get().ifPresent(each -> each.checkOtherSpellings(content));
            return false;
        } catch (AttuneException e) {
            return true;
        }
    }

    private static boolean isPolicyWith(Document content, String word) {
        return content.file().endsWith(PolicyTexts.SUFFIX) && content.text().contains(word);
    }

    private void findWidenedGrants(Coordinate file) {
        tokens.forEach((token, permissions) -> {
            FilePermissions before = new FilePermissions(permissions.grants(), true);
            if (Stream.of(Verb.values()).anyMatch(verb -> permissions.allows(verb, file) && !before.allows(verb, file)))
                add(Behavior.OVERLAY_GRANTS, "token " + token + ", which gains access to " + file);
        });
    }

    private static boolean affects(Behavior behavior, Document content) {
        Map<String, String> keys = content.keys();
        boolean flags = keys != null
                && content.file().equals(FlagFileValidator.FILE)
                && FlagFileValidator.definesFlags(content);
        return switch (behavior) {
            case FLAGD_BUCKETING -> flags && content.text().contains("\"fractional\"");
            case FLAG_VARIANTS_CHECKED -> flags && hasUnknownVariant(content);
            case TEMPLATES_CHECKED ->
                TemplateRenderer.findSyntaxError(content.file(), content.bytes())
                        .isPresent();
            case SPRING_BOOLEANS_NORMALIZED -> !content.normalizeBooleans().equals(content.documents());
            case DATA_FILES_NOT_EXPORTED -> keys != null && DataFiles.isDataFile(content.file(), content.bytes(), keys);
            case STRAY_SECRET_MARKS_REFUSED -> FreeText.hasSecret(content.text());
            case YAML_TAGS_REFUSED -> YamlTags.findInvalid(content).isPresent();
            case PROMOTION_KEEPS_SECRETS, SECRETS_NAMED, REPLACED_SECRETS_ENCRYPTED ->
                content.text().contains(SecretSyntax.ENCRYPTED_START);
            case GOALS_NEED_NO_GAIN ->
                hasPolicy(content, each -> each.mode().compareTo(Mode.APPROVE) >= 0 && each.lacksDirection());
            case GUARDS_CRITICAL -> hasPolicy(content, each -> !each.guards().isEmpty());
            case POLICY_FILES_BY_NAME -> content.file().endsWith(PolicyTexts.SUFFIX);
            case TUNING_IMMEDIATE ->
                hasPolicy(
                        content,
                        each -> each.action().yieldsToRolloutPolicy() && !(each.method() instanceof Method.ByClimb));
            case TUNING_CONTINUES, RELEASES_STORE_EDIT, PINS_HOLD_VALUES ->
                hasPolicy(content, each -> each.mode().compareTo(Mode.APPROVE) >= 0);
            case FLAG_OFF_FIRST -> hasPolicy(content, each -> each.offValue().isPresent());
            case PATTERNS_COVER_MORE -> isPolicyWith(content, "RolloutPolicy");
            case GUARDS_COMPARE_ROUTES ->
                isPolicyWith(content, "guards") && (isPolicyWith(content, "default") || isPolicyWith(content, "http"));
            case GUARD_TARGETS_CHECKED -> isPolicyWith(content, "guardsFrom") || isPolicyWith(content, "promql");
            // The others depend on requests, not on stored content.
            default -> false;
        };
    }

    private static boolean hasPolicy(Document content, Predicate<TuningPolicy> affected) {
        if (!content.file().endsWith(PolicyTexts.SUFFIX)) return false;
        try {
            return new PolicyReader(Language.shared())
                    .readStored(content.text()).stream()
                            .anyMatch(each -> each instanceof TuningPolicy tuning && affected.test(tuning));
        } catch (PolicyException e) {
            // It was written for another metric step, so it may be affected.
            return true;
        }
    }

    private static boolean hasUnknownVariant(Document flags) {
        try {
            FlagFileValidator.requireKnownVariants(flags);
            return false;
        } catch (InvalidDocumentException e) {
            return true;
        }
    }

    void add(Behavior behavior, String name) {
        if (counts.merge(behavior, 1, Integer::sum) <= LISTED_MAX)
            listed.computeIfAbsent(behavior, first -> new ArrayList<>()).add(name);
    }

    List<LevelPreview.Behavior> describe() {
        return behaviors.stream()
                .map(each -> new LevelPreview.Behavior(
                        each.word(),
                        each.since(),
                        each.description(),
                        listed.getOrDefault(each, List.of()),
                        counts.getOrDefault(each, 0)))
                .toList();
    }
}
