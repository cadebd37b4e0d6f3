package dev.attune.config.flags;

import static dev.attune.config.flags.Flag.DEFAULT_VARIANT;
import static dev.attune.config.flags.Flag.IF;
import static dev.attune.config.flags.Flag.METADATA;
import static dev.attune.config.flags.Flag.STATE;
import static dev.attune.config.flags.Flag.TARGETING;
import static dev.attune.config.flags.Flag.VARIANTS;

import dev.attune.config.edit.JsonMembers;
import dev.attune.config.format.Document;
import dev.attune.config.format.Format;
import dev.attune.config.format.ParseLimits;
import dev.attune.config.record.Excerpts;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.StringNode;

/**
 * The content of a {@code flags.json} in flagd's format. An edit returns a new content, in which all other bytes are unchanged. It fails with an
 * {@link AttuneException} that says what the user must choose. Not thread-safe.
 */
public final class FlagFile {
    public static final String FLAGS = "flags";
    public static final String SHARED_RULES = "$evaluators";

    private static final Bytes EMPTY = Bytes.utf8("{\n  \"flags\": {\n  }\n}\n");

    private final Document document;

    private FlagFile(Document document) {
        this.document = document;
    }

    /** Returns empty for a file of another name or format. */
    public static Optional<FlagFile> of(Document document) {
        boolean isFlagd = document.file().equals(FlagFileValidator.FILE)
                && document.format() == Format.JSON
                && document.keys() != null
                && document.tree().path(FLAGS).isObject()
                && (document.tree().get(FLAGS).isEmpty() || FlagFileValidator.definesFlags(document));
        return isFlagd ? Optional.of(new FlagFile(document)) : Optional.empty();
    }

    /** Parses a content, or fails if it is not in flagd's format. An empty one has no flags. */
    public static FlagFile parse(Bytes content, ParseLimits limits) {
        return of(Document.stored(FlagFileValidator.FILE, content.isEmpty() ? EMPTY : content, limits))
                .orElseThrow(() -> refuse("flags.json is not in flagd's format. Edit it as text."));
    }

    public Document document() {
        return document;
    }

    /** Returns the flags in the order of the file. */
    public List<Flag> flags() {
        return document.tree()
                .path(FLAGS)
                .propertyStream()
                .map(each -> require(each.getKey()))
                .toList();
    }

    public Optional<Flag> find(String name) {
        return Optional.ofNullable(document.tree().path(FLAGS).get(name))
                .map(definition -> new Flag(name, definition, document.tree().path(SHARED_RULES)));
    }

    /** Returns a flag, or fails with {@code NOT_FOUND}. */
    public Flag require(String name) {
        return find(name)
                .orElseThrow(() -> new AttuneException(
                        ErrorCode.NOT_FOUND, "There is no flag " + Excerpts.truncate(name, 200) + "."));
    }

    /** Returns the whole definition of a flag as it is written. */
    public Optional<String> readDefinition(String name) {
        return read(name, List.of());
    }

    /** Replaces or adds a flag. */
    public FlagFile replace(String name, String definition) {
        return write(name, List.of(), find(name).isPresent() ? definition : removeIndent(definition));
    }

    /** A new member is indented like its siblings. */
    private static String removeIndent(String json) {
        int second = json.indexOf('\n') + 1;
        return second == 0
                ? json
                : json.substring(0, second) + json.substring(second).stripIndent();
    }

    /** Gives a flag the definition that it has in another content, or removes it if that has none. */
    public FlagFile copy(String name, FlagFile source) {
        if (document.tree()
                .path(FLAGS)
                .path(name)
                .equals(source.document.tree().path(FLAGS).path(name))) return this;
        return source.readDefinition(name).map(text -> replace(name, text)).orElseGet(() -> remove(name));
    }

    /** Gives a shared rule the definition that it has in another content, which must have it. */
    public FlagFile copySharedRule(String name, FlagFile source) {
        List<String> path = List.of(SHARED_RULES, name);
        String rule = JsonMembers.read(source.document, path).orElseThrow();
        JsonNode rules = document.tree().path(SHARED_RULES);
        Document target = rules.isObject() ? document : JsonMembers.write(document, List.of(SHARED_RULES), "{}");
        return new FlagFile(JsonMembers.write(target, path, rules.has(name) ? rule : removeIndent(rule)));
    }

    public FlagFile remove(String name) {
        return write(require(name).name(), List.of(), null);
    }

    /**
     * Adds a flag that serves its first variant.
     *
     * @param variants the JSON values by name; none for a boolean flag that is off
     */
    public FlagFile create(String name, Map<String, String> variants, String description) {
        if (find(name).isPresent())
            throw new AttuneException(ErrorCode.ALREADY_EXISTS, "The flag " + name + " already exists.");
        if (name.isBlank()) throw invalid("name: empty (expected: the name of a flag)");
        String values = variants.isEmpty()
                ? "\"on\": true, \"off\": false"
                : variants.entrySet().stream()
                        .map(each -> quote(each.getKey()) + ": " + each.getValue())
                        .collect(Collectors.joining(", "));
        String first = variants.keySet().stream().findFirst().orElse("off");
        return replace(name, """
                {
                  "state": "ENABLED",
                  "variants": {%s},
                  "defaultVariant": %s
                }""".formatted(values, quote(first))).describe(name, description);
    }

    /** Sets the description of a flag, or removes it if the text is empty. */
    public FlagFile describe(String name, String description) {
        return writeMetadata(name, Flag.DESCRIPTION, description.isEmpty() ? null : quote(description));
    }

    /**
     * Serves the off variant to everybody.
     *
     * @param variant the variant that means off, which the flag then remembers; null if the flag has one
     */
    public FlagFile switchOff(String name, @Nullable String variant) {
        Flag flag = require(name);
        if (variant != null && !flag.findOffVariant().equals(Optional.of(requireVariant(flag, variant))))
            return resume(name)
                    .writeMetadata(name, Flag.OFF_VARIANT, quote(variant))
                    .switchOff(name, null);
        String off = flag.findOffVariant()
                .orElseThrow(() -> invalid("variant: missing (expected: the variant of " + name + " that means off: "
                        + listVariants(flag) + ")"));
        if (flag.isDisabled()) return write(name, List.of(STATE), "\"ENABLED\"").switchOff(name, null);
        if (flag.isOff()) return this;
        if (flag.rules().rule().isEmpty() && flag.variants().size() == 2)
            return write(name, List.of(DEFAULT_VARIANT), quote(off));
        return suspend(name, off);
    }

    /**
     * Lets the rules of a flag apply again. If they give everybody the off variant, another one becomes the default.
     *
     * @param variant the new default; null to change it only if necessary, to the one that is not off
     */
    public FlagFile switchOn(String name, @Nullable String variant) {
        FlagFile resumed =
                (require(name).isDisabled() ? write(name, List.of(STATE), "\"ENABLED\"") : this).resume(name);
        Flag flag = resumed.require(name);
        if (variant == null && !flag.isOff()) return resumed;
        JsonNode others = flag.listResults().getLast().rule();
        if (!others.isNull() && (others.isValueNode() || !others.isEmpty()))
            throw refuse("The rules of " + name + " choose the variant. Set a percentage instead.");
        return resumed.write(name, List.of(DEFAULT_VARIANT), quote(chooseVariant(flag, variant)));
    }

    /**
     * Gives a variant to a percentage of the users whom no rule selects. Raising it keeps those who have the variant. A flag that was switched
     * off stays off.
     *
     * @param variant null for the one that is not off
     */
    public FlagFile setPercentage(String name, @Nullable String variant, BigDecimal percent) {
        if (percent.signum() < 0
                || percent.compareTo(BigDecimal.valueOf(100)) > 0
                || percent.stripTrailingZeros().scale() > 3)
            throw invalid("percentage: " + percent + " (expected: 0 to 100, with at most 3 decimals)");
        Flag flag = require(name);
        if (flag.isSuspended())
            return resume(name)
                    .setPercentage(name, variant, percent)
                    .suspend(name, flag.findOffVariant().orElseThrow());
        String chosen = chooseVariant(flag, variant);
        List<Flag.Result> results = flag.listResults();
        List<Flag.Result> splits =
                results.stream().filter(each -> each.rule().has(Split.OPERATOR)).toList();
        Flag.Result at = splits.size() == 1 ? splits.getFirst() : results.getLast();
        Split before = readSplit(flag, at, splits.size());
        String rest = chooseRest(flag, before, chosen);
        FlagFile result = writeSplit(name, at, before.withPercentage(chosen, percent, rest));
        if (!at.equals(results.getLast())) return result;
        // Users without a targeting key get the default variant. They are the last to get a new one.
        if (percent.intValue() == 100) return result.write(name, List.of(DEFAULT_VARIANT), quote(chosen));
        boolean isNew =
                flag.defaultVariant().equals(chosen) && !flag.findOffVariant().equals(Optional.of(chosen));
        return isNew && flag.findOffVariant().isPresent()
                ? result.write(name, List.of(DEFAULT_VARIANT), quote(rest))
                : result;
    }

    /** Replaces the rules of a flag. One that was switched off stays off. An empty text removes them. */
    public FlagFile setRules(String name, String rules) {
        Flag flag = require(name);
        FlagFile result = write(name, List.of(TARGETING), rules.isBlank() ? null : rules);
        return flag.isSuspended() ? result.suspend(name, flag.findOffVariant().orElseThrow()) : result;
    }

    /** Returns the rules that apply while a flag is on, as they are written; empty for none. */
    public String readRules(String name) {
        return read(name, require(name).rules().path()).orElse("");
    }

    public FlagFile setDefault(String name, String variant) {
        return write(name, List.of(DEFAULT_VARIANT), quote(requireVariant(require(name), variant)));
    }

    /**
     * Returns whether this content differs from an earlier one only in flags that are now off, and at least one flag is changed or named.
     *
     * @param namedKeys the keys that the writer has named, although they may have had their values already
     */
    public boolean onlySwitchesOff(FlagFile before, List<String> namedKeys) {
        return onlySwitchesOff(before, namedKeys, _ -> false);
    }

    /** @param mayBeNew selects the flags that the earlier content may lack */
    public boolean onlySwitchesOff(FlagFile before, List<String> namedKeys, Predicate<String> mayBeNew) {
        if (!listOtherMembers().equals(before.listOtherMembers())
                || before.flags().stream().anyMatch(each -> find(each.name()).isEmpty())) return false;
        FlagKeys keys = new FlagKeys(document);
        if (!namedKeys.stream()
                .allMatch(key -> keys.findFlag(key)
                        .map(this::require)
                        .filter(Flag::isOff)
                        .isPresent())) return false;
        boolean changed = !namedKeys.isEmpty();
        for (Flag flag : flags()) {
            JsonNode old = before.document.tree().path(FLAGS).path(flag.name());
            if (old.equals(flag.definition())) continue;
            boolean keepsVariants = old.isMissingNode()
                    ? mayBeNew.test(flag.name())
                    : old.path(VARIANTS).equals(flag.definition().path(VARIANTS));
            if (!flag.isOff() || !keepsVariants) return false;
            changed = true;
        }
        return changed;
    }

    private Map<String, JsonNode> listOtherMembers() {
        Map<String, JsonNode> members = new LinkedHashMap<>();
        document.tree().forEachEntry(members::put);
        members.remove(FLAGS);
        return members;
    }

    private static Split readSplit(Flag flag, Flag.Result at, int splits) {
        JsonNode rule = at.rule();
        Optional<Split> split = Split.read(rule);
        if (splits > 1 || at.path().isEmpty() || (split.isEmpty() && !rule.isEmpty()))
            throw refuse("The rules of " + flag.name()
                    + " have several splits, or a shared or computed one. Edit them in the file.");
        String served = rule.isValueNode() && !rule.isNull() ? rule.asString("") : flag.defaultVariant();
        return split.filter(each -> each.total() > 0)
                .orElseGet(() -> new Split(List.of(new Split.Bucket(
                        served.isEmpty()
                                ? flag.findOffVariant()
                                        .orElseThrow(() -> refuse("The flag " + flag.name()
                                                + " has no default variant for the other users. Set one in the file."))
                                : served,
                        1))));
    }

    /** Returns the variant of the users who do not get the chosen one. */
    private static String chooseRest(Flag flag, Split split, String chosen) {
        Stream<String> largest = split.shares().entrySet().stream()
                .sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()))
                .map(Map.Entry::getKey);
        return Stream.of(
                        flag.findOffVariant().filter(split.shares()::containsKey).stream(),
                        Stream.of(flag.defaultVariant()).filter(split.shares()::containsKey),
                        largest,
                        flag.findOffVariant().stream(),
                        flag.variants().keySet().stream())
                .flatMap(each -> each)
                .filter(each -> !each.equals(chosen))
                .findFirst()
                .orElseThrow(() -> refuse("The flag " + flag.name() + " has only one variant."));
    }

    private FlagFile writeSplit(String name, Flag.Result at, Split split) {
        List<String> path = at.path();
        String key = Split.hasOwnKey(at.rule())
                ? read(name, append(path, Split.OPERATOR, "[0]")).orElseThrow() + ", "
                : "";
        String operands = "[" + key + split.write() + "]";
        if (at.rule().has(Split.OPERATOR)) return write(name, append(path, Split.OPERATOR), operands);
        String rule = "{" + quote(Split.OPERATOR) + ": " + operands + "}";
        if (path.size() == 1) return write(name, path, rule);
        // The split becomes the last operand of an "if", in place of a constant if there is one.
        List<String> list = path.subList(0, path.size() - 1);
        String text = read(name, list).orElseThrow();
        String head = text.substring(0, text.length() - 1).stripTrailing();
        String end = text.substring(head.length());
        String constant = read(name, path).orElse(null);
        return write(
                name,
                list,
                (constant == null ? head + ", " : head.substring(0, head.length() - constant.length())) + rule + end);
    }

    private FlagFile suspend(String name, String off) {
        String rules = read(name, List.of(TARGETING)).map(text -> ", " + text).orElse("");
        return write(name, List.of(TARGETING), "{" + quote(IF) + ": [true, " + quote(off) + rules + "]}");
    }

    private FlagFile resume(String name) {
        Flag flag = require(name);
        if (!flag.isSuspended()) return this;
        String rules = readRules(name);
        // The targeting must be an object.
        return write(
                name,
                List.of(TARGETING),
                rules.isEmpty()
                        ? null
                        : flag.rules().rule().isObject() ? rules : "{" + quote(IF) + ": [" + rules + "]}");
    }

    private static String chooseVariant(Flag flag, @Nullable String variant) {
        if (variant != null) return requireVariant(flag, variant);
        List<String> others = new ArrayList<>(flag.variants().keySet());
        flag.findOffVariant().ifPresent(others::remove);
        if (others.size() != 1)
            throw invalid("variant: missing (expected: the variant of " + flag.name() + " that users should get: "
                    + listVariants(flag) + ")");
        return others.getFirst();
    }

    private static String requireVariant(Flag flag, String variant) {
        if (flag.variants().containsKey(variant)) return variant;
        throw invalid("variant: " + Excerpts.truncate(variant, 200) + " (expected: "
                + String.join(", ", flag.variants().keySet()) + ")");
    }

    private FlagFile writeMetadata(String name, String entry, @Nullable String json) {
        JsonNode metadata = require(name).definition().path(METADATA);
        if (metadata.size() > (metadata.has(entry) ? 1 : 0)) return write(name, List.of(METADATA, entry), json);
        return write(name, List.of(METADATA), json == null ? null : "{" + quote(entry) + ": " + json + "}");
    }

    private Optional<String> read(String name, List<String> path) {
        return JsonMembers.read(document, append(List.of(FLAGS, name), path.toArray(String[]::new)));
    }

    private FlagFile write(String name, List<String> path, @Nullable String json) {
        return new FlagFile(
                JsonMembers.write(document, append(List.of(FLAGS, name), path.toArray(String[]::new)), json));
    }

    private static List<String> append(List<String> path, String... names) {
        return Stream.concat(path.stream(), Stream.of(names)).toList();
    }

    private static String quote(String text) {
        return StringNode.valueOf(text).toString();
    }

    private static String listVariants(Flag flag) {
        return String.join(", ", flag.variants().keySet());
    }

    private static AttuneException invalid(String message) {
        return new AttuneException(ErrorCode.INVALID_ARGUMENT, message);
    }

    private static AttuneException refuse(String message) {
        return new AttuneException(ErrorCode.FAILED_PRECONDITION, message);
    }
}
