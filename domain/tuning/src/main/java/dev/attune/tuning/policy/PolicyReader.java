package dev.attune.tuning.policy;

import dev.attune.health.guards.GuardSpec;
import dev.attune.health.verdict.Guard;
import dev.attune.signals.expression.Expression;
import dev.attune.signals.expression.Language;
import dev.attune.signals.expression.Language.Result;
import dev.attune.signals.series.Selector;
import dev.attune.signals.series.Steps;
import dev.attune.tuning.control.Goal;
import dev.attune.tuning.control.Setting;
import dev.attune.tuning.control.ThresholdController;
import dev.attune.tuning.decision.Mode;
import dev.attune.tuning.policy.Policy.Metadata;
import dev.attune.tuning.policy.RemovedFields.Field;
import dev.attune.tuning.policy.RolloutPolicy.Stage;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.composer.Composer;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.parser.ParserImpl;
import org.yaml.snakeyaml.reader.StreamReader;
import org.yaml.snakeyaml.resolver.Resolver;

/**
 * Parses policies strictly: unknown or duplicate fields, aliases of collections and out-of-range values are errors with
 * a position. It builds only the YAML node tree, and never instantiates a class that the text names. Not thread-safe.
 */
public final class PolicyReader {
    /** The maximum length of a text, in characters. Checked before parsing. */
    public static final int LENGTH_MAX = 64 << 10;

    /** The maximum number of policies in one text. */
    public static final int POLICIES_MAX = 32;

    private static final String VERSION = "attune/v1";
    private static final int DEPTH_MAX = 16;

    private final Language language;
    private final Steps steps;
    private long patternCost;
    private boolean stored;

    /** Creates a reader for nodes with the default metric step. */
    public PolicyReader(Language language) {
        this(language, Steps.DEFAULT);
    }

    public PolicyReader(Language language, Steps steps) {

        this.steps = steps;
        this.language = language;
    }

    /**
     * Parses one policy from each YAML document of a text.
     *
     * @throws PolicyException at the first error
     */
    public List<Policy> read(String text) {
        patternCost = 0;
        stored = false;
        return readPolicies(text);
    }

    /** Reads released policies, which may have {@link RemovedFields}, and exceed the total limit for patterns. */
    public List<Policy> readStored(String text) {
        patternCost = Long.MIN_VALUE;
        stored = true;
        return readPolicies(text);
    }

    private List<Policy> readPolicies(String text) {
        List<Node> documents = documents(text);
        List<Policy> policies = new ArrayList<>();
        for (Node document : documents) policies.add(policy(new Fields(document)));
        return policies;
    }

    /**
     * Parses the guards of a text. Each document is a policy, or has only a {@code guards} list.
     *
     * @throws PolicyException at the first error
     */
    public List<GuardSpec> guards(String text) {
        patternCost = 0;
        // Stored rollouts and changes can have a whole policy as their guards.
        stored = true;
        List<GuardSpec> guards = new ArrayList<>();
        for (Node document : documents(text)) {
            Fields fields = new Fields(document);
            if (fields.has("kind")) {
                guards.addAll(policy(fields).guards());
                continue;
            }
            guards.addAll(readGuards(fields));
            fields.end();
        }
        if (guards.isEmpty()) throw new PolicyException(1, 1, "guards: none (expected: at least one)");
        return guards;
    }

    static List<Node> documents(String text) {
        if (text.length() > LENGTH_MAX)
            throw new PolicyException(
                    1, 1, "policy: " + text.length() + " characters (expected: <= " + LENGTH_MAX + ")");
        LoaderOptions options = new LoaderOptions();
        options.setAllowDuplicateKeys(false);
        options.setMaxAliasesForCollections(0);
        options.setNestingDepthLimit(DEPTH_MAX);
        options.setCodePointLimit(LENGTH_MAX);
        List<Node> documents = new ArrayList<>();
        try {
            Composer composer = new Composer(
                    new ExpansionLimitedParser(new ParserImpl(new StreamReader(text), options)),
                    new Resolver(),
                    options);
            while (composer.checkNode()) {
                Node document = composer.getNode();
                if (documents.size() == POLICIES_MAX)
                    throw Fields.error(document, "policies: more than " + POLICIES_MAX);
                documents.add(document);
            }
        } catch (MarkedYAMLException e) {
            Mark mark = e.getProblemMark();
            throw new PolicyException(
                    mark == null ? 1 : mark.getLine() + 1, mark == null ? 1 : mark.getColumn() + 1, e.getProblem());
        } catch (YAMLException | IndexOutOfBoundsException | IllegalStateException e) {
            // For some malformed tags and escapes, the parser throws an exception without a position.
            throw new PolicyException(1, 1, "not valid YAML");
        }
        if (documents.isEmpty()) throw new PolicyException(1, 1, "policy: none (expected: at least one document)");
        return documents;
    }

    private Policy policy(Fields fields) {
        String version = fields.text("apiVersion", VERSION);
        if (!version.equals(VERSION))
            throw Fields.error(fields.need("apiVersion"), "apiVersion: " + version + " (expected: " + VERSION + ")");
        String kind = fields.text("kind");
        Fields meta = fields.map("metadata");
        Metadata metadata = Fields.checked(
                meta.node(),
                () -> new Metadata(
                        meta.text("name"),
                        meta.text("namespace", "default"),
                        meta.text("app"),
                        meta.text("owner", "")));
        meta.end();
        Fields spec =
                kind.equals("TuningPolicy") ? PresetExpander.expand(fields.map("spec"), steps) : fields.map("spec");
        Policy policy = switch (kind) {
            case "TuningPolicy" -> tuning(metadata, spec, fields.map("spec").has("preset"));
            case "RolloutPolicy" -> rollout(metadata, spec);
            default ->
                throw Fields.error(fields.need("kind"), "kind: " + kind + " (expected: TuningPolicy or RolloutPolicy)");
        };
        spec.end();
        fields.end();
        return policy;
    }

    private TuningPolicy tuning(Metadata metadata, Fields spec, boolean preset) {
        RemovedFields removed = new RemovedFields(stored);
        // A policy acts automatically only if its author opts in.
        Mode mode =
                removed.accept(spec, Field.SHADOW) ? Mode.RECOMMEND : spec.word("mode", Mode.values(), Mode.RECOMMEND);
        Method method = method(spec, preset, removed);
        List<String> keys = removed.accept(spec, Field.KEYS) ? spec.texts("keys") : List.of(spec.text("key"));
        @Nullable Expression binding = optional(spec, "binding", Result.CONDITION);
        List<GuardSpec> guards = readGuards(spec);
        TuningPolicy.Rhythm rhythm = RhythmReader.read(spec, method, steps);
        List<FreezeWindow> freezes = new ArrayList<>();
        for (Node each : spec.list("freeze")) {
            Fields freeze = new Fields(each);
            freezes.add(Fields.checked(
                    each,
                    () -> new FreezeWindow(
                            freeze.text("cron"),
                            Fields.duration(freeze.need("for"), "for"),
                            freeze.text("tz", "UTC"),
                            freeze.text("why", "frozen"))));
            freeze.end();
        }
        Action action =
                ActionReader.read(spec, keys.size(), rhythm, guards.isEmpty() && method.setsOnlyWords(), removed);
        if (method instanceof Method.ByGoal && action.ranges().isEmpty())
            throw Fields.error(spec.node(), "range: none (expected: a range or an envelope for the goal's key)");
        return Fields.checked(
                spec.node(),
                () -> new TuningPolicy(
                        metadata,
                        mode,
                        keys,
                        method,
                        action,
                        binding,
                        guards,
                        rhythm,
                        freezes,
                        removed.describeUnsupported()));
    }

    private Method method(Fields spec, boolean preset, RemovedFields removed) {
        if (removed.accept(spec, Field.MAXIMIZE)) {
            removed.pause(Field.MAXIMIZE);
            for (String each : List.of("method", "cohort", "maxRegretPerDay", "windows")) spec.find(each);
            return new Method.ByClimb(readExpression(spec, "maximize", Result.NUMBER));
        }
        if (spec.has("goal") == spec.has("steps"))
            throw Fields.error(spec.node(), "expected: exactly one of goal, steps");
        return spec.has("goal") ? goal(spec.map("goal"), preset, removed) : threshold(spec, removed);
    }

    private Method goal(Fields goal, boolean preset, RemovedFields removed) {
        Goal.Direction direction = goal.has("below")
                ? Goal.Direction.BELOW
                : goal.has("above") ? Goal.Direction.ABOVE : Goal.Direction.TRACK;
        if (direction == Goal.Direction.TRACK && !goal.has("track"))
            throw Fields.error(goal.node(), "expected: one of below, above, track");
        String side = direction.name().toLowerCase(java.util.Locale.ROOT);
        double value = Fields.number(goal.need(side), side);
        Goal.Kind kind = removed.accept(goal, Field.SUPERHARD)
                ? Goal.Kind.HARD
                : goal.word("kind", Goal.Kind.values(), Goal.Kind.SOFT);
        double gain = removed.accept(goal, Field.AUTO_GAIN) ? Double.NaN : goal.number("gain", Double.NaN);
        if (removed.accept(goal, Field.MODEL) && goal.text("model").equals("log") && !Double.isNaN(gain))
            removed.pause(Field.MODEL);
        if (removed.accept(goal, Field.SHARE) && goal.count("share", 1) != 1) removed.pause(Field.SHARE);
        double deadBand = goal.number("deadBand", Goal.deadBand(kind));
        Expression metric = readExpression(goal, "metric", Result.NUMBER);
        @Nullable Expression proxy = optional(goal, removed.accept(goal, Field.DEPUTY) ? "deputy" : "proxy", Result.NUMBER);
        @Nullable Expression throughput = optional(goal, "throughput", Result.NUMBER);
        Goal checked = Fields.checked(goal.node(), () -> new Goal(value, kind, direction, deadBand));
        int helps = readHelps(goal, checked, gain);
        boolean reclaims = goal.flag("reclaim");
        goal.end();
        return new Method.ByGoal(metric, checked, gain, proxy, throughput, helps, reclaims, preset);
    }

    private enum Helps {
        HIGHER,
        LOWER
    }

    private static int readHelps(Fields fields, Goal goal, double gain) {
        if (!fields.has("helps")) return 0;
        int helps = fields.word("helps", Helps.values(), Helps.HIGHER) == Helps.HIGHER ? 1 : -1;
        if (goal.direction() == Goal.Direction.TRACK)
            throw Fields.error(fields.need("helps"), "helps: with track (expected: below or above)");
        if (gain * helps * goal.wantedChange(goal.value()) < 0)
            throw Fields.error(
                    fields.need("helps"), "helps: contradicts the sign of gain (expected: the same direction)");
        return helps;
    }

    private Method threshold(Fields spec, RemovedFields removed) {
        Fields steps = spec.map("steps");
        Expression when = readExpression(steps, "when", Result.CONDITION);
        @Nullable Expression size = optional(steps, "size", Result.NUMBER);
        @Nullable Expression clear = optional(steps, "clear", Result.CONDITION);
        List<ThresholdController.Step> list = new ArrayList<>();
        List<String> warnings = new ArrayList<>();
        if (steps.has("at")) for (Node each : steps.list("at")) list.add(step(new Fields(each), true, warnings));
        else list.add(step(steps, false, warnings));
        long forMillis = steps.duration("for", this.steps.scale(120_000));
        ThresholdController.Return back =
                new ThresholdController.Return(this.steps.scale(900_000), Setting.of(""), 0, 0);
        if (spec.has("return")) {
            Fields home = spec.map("return");
            String to = home.text("to", "previous");
            back = new ThresholdController.Return(
                    home.duration("for", back.forMillis()),
                    Setting.of(to.equals("previous") ? "" : to),
                    home.number("by", 0),
                    home.duration("every", this.steps.scale(300_000)));
            if (removed.accept(home, Field.RETURN_WHEN)) clear = readExpression(home, "when", Result.CONDITION);
            home.end();
        }
        ThresholdController.Return way = back;
        ThresholdController.Conditions texts = new ThresholdController.Conditions(
                when.text(), clear == null ? "" : clear.text(), steps.text("explain", ""));
        ThresholdController controller = Fields.checked(
                steps.node(), () -> new ThresholdController(list, forMillis, way, null, texts, steps.flag("follow")));
        steps.end();
        return new Method.ByThreshold(when, size, clear, controller, List.copyOf(warnings));
    }

    private static ThresholdController.Step step(Fields step, boolean sized, List<String> warnings) {
        if (step.has("set") == step.has("change")) throw Fields.error(step.node(), "expected: either set or change");
        double at = sized ? Fields.number(step.need("size"), "size") : Double.NEGATIVE_INFINITY;
        double factor = step.has("change") ? 1 + step.number("change", 0) : Double.NaN;
        if (Math.abs(factor - 1) >= 1 && !step.text("change").endsWith("%"))
            warnings.add("change: " + step.text("change") + " is relative and multiplies the value by "
                    + Setting.of(factor).text() + "; write a percentage such as +50%, or use set");
        Setting set = Setting.of(step.has("set") ? step.text("set") : "");
        if (sized) step.end();
        return new ThresholdController.Step(at, factor, set);
    }

    private List<GuardSpec> readGuards(Fields owner) {
        List<GuardSpec> guards = new ArrayList<>();
        boolean hasDefaults = false;
        for (Node entry : owner.list("guards")) {
            boolean isDefault =
                    entry instanceof ScalarNode word && word.getValue().equals("default");
            if (!isDefault) guards.add(guard(new Fields(entry)));
            else if (!hasDefaults) guards.addAll(GuardSpec.Http.defaults());
            hasDefaults |= isDefault;
        }
        return guards;
    }

    private static GuardSpec readHttpGuard(Fields fields, Guard given) {
        GuardSpec.Http.Aspect aspect =
                fields.word("http", GuardSpec.Http.Aspect.values(), GuardSpec.Http.Aspect.ERRORS);
        boolean limited = aspect == GuardSpec.Http.Aspect.THROUGHPUT && fields.has("limit");
        if (limited || given.scale() != Guard.Scale.RATIO || given.worse() != Guard.Worse.UP)
            throw Fields.error(
                    fields.node(),
                    "http: with worse, scale or limit (expected: margin, and a limit only for errors and latency)");
        return new GuardSpec.Http(
                new Guard(
                        given.name(),
                        given.scale(),
                        given.worse(),
                        fields.number("margin", aspect.margin()),
                        given.critical(),
                        given.limit()),
                aspect);
    }

    private GuardSpec guard(Fields fields) {
        String name = fields.text("name");
        Guard.Worse worse = fields.word("worse", Guard.Worse.values(), Guard.Worse.UP);
        Guard.Scale scale = fields.word("scale", Guard.Scale.values(), Guard.Scale.RATIO);
        double margin = fields.number("margin", fields.has("counts") ? 0.5 : 0.05);
        boolean critical = !fields.has("critical") || fields.flag("critical") || fields.has("newErrorTemplate");
        double limit = fields.number("limit", Double.NaN);
        Guard guard = Fields.checked(fields.node(), () -> new Guard(name, scale, worse, margin, critical, limit));
        GuardSpec spec;
        if (fields.has("expr")) {
            spec = new GuardSpec.Level(
                    guard,
                    ExternalGuardReader.requirePerInstance(
                            readExpression(fields, "expr", Result.NUMBER), fields.need("expr")));
        } else if (fields.has("promql") || fields.has("alert")) {
            spec = ExternalGuardReader.read(fields, guard);
        } else if (fields.has("http")) {
            spec = readHttpGuard(fields, guard);
        } else if (fields.has("counts")) {
            List<Node> counts = fields.list("counts");
            if (counts.isEmpty() || counts.size() > 2)
                throw Fields.error(fields.node(), "counts: " + counts.size() + " (expected: events, and of how many)");
            spec = new GuardSpec.Events(
                    guard,
                    selector(counts.get(0)),
                    counts.size() == 2 ? selector(counts.get(1)) : null,
                    fields.flag("absentIsZero"));
        } else if (fields.flag("newErrorTemplate")) {
            spec = new GuardSpec.NewErrors(guard);
        } else {
            throw Fields.error(fields.node(), "expected: one of expr, counts, newErrorTemplate, promql, alert, http");
        }
        fields.end();
        return spec;
    }

    private Selector selector(Node node) {
        Selector selector = Fields.checked(node, () -> Selector.parse(Fields.text(node)));
        countPatterns(node, selector);
        return selector;
    }

    private Expression readExpression(Fields fields, String name, Result result) {
        Expression expression = fields.expression(name, language, result);
        for (Selector each : expression.selectors()) countPatterns(fields.need(name), each);
        return expression;
    }

    private void countPatterns(Node node, Selector selector) {
        patternCost = Fields.checked(node, () -> selector.addCompileCost(patternCost));
    }

    private RolloutPolicy rollout(Metadata metadata, Fields spec) {
        Fields match = spec.map("match");
        List<String> keys = match.texts("keys");
        match.end();
        List<Stage> stages = new ArrayList<>();
        for (Node each : spec.list("stages")) {
            boolean share = Fields.text(each).endsWith("%");
            double size = Fields.number(each, "stages");
            stages.add(Fields.checked(each, () -> share ? new Stage(0, size) : new Stage((int) size, 0)));
        }
        Fields stage = spec.has("stage") ? spec.map("stage") : null;
        long minTime = stage == null ? 180_000 : stage.duration("minTime", 180_000);
        long deadline = stage == null ? 1_800_000 : stage.duration("deadline", 1_800_000);
        if (stage != null) stage.end();
        String inconclusive = spec.text("onInconclusive", "hold");
        if (!inconclusive.equals("hold") && !inconclusive.equals("revert"))
            throw Fields.error(
                    spec.need("onInconclusive"), "onInconclusive: " + inconclusive + " (expected: hold or revert)");
        long bake = spec.duration("bake", 600_000);
        String guardsFrom = spec.text("guardsFrom", "");
        boolean restart = spec.flag("restart");
        List<GuardSpec> guards = readGuards(spec);
        return Fields.checked(
                spec.node(),
                () -> new RolloutPolicy(
                        metadata,
                        keys,
                        stages,
                        minTime,
                        deadline,
                        bake,
                        inconclusive.equals("revert"),
                        guardsFrom,
                        guards,
                        restart));
    }

    private @Nullable Expression optional(Fields fields, String name, Result result) {
        return fields.has(name) ? readExpression(fields, name, result) : null;
    }
}
