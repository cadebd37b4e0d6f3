package dev.attune.services.write.course;

import dev.attune.config.edit.KeyEdit;
import dev.attune.config.flags.FlagFile;
import dev.attune.config.flags.FlagFileValidator;
import dev.attune.config.format.Document;
import dev.attune.config.format.KeyPatterns;
import dev.attune.config.instance.InstanceScope;
import dev.attune.config.release.Exemption;
import dev.attune.config.release.GrayRule;
import dev.attune.config.settings.DeliveryDefaults;
import dev.attune.config.settings.WriteStrategy;
import dev.attune.http.CallerDeadline;
import dev.attune.model.Bytes;
import dev.attune.model.config.ReleaseKind;
import dev.attune.model.kv.KeyRange;
import dev.attune.services.base.memory.NodeLimits;
import dev.attune.services.files.FileSnapshot;
import dev.attune.services.instances.flags.EvaluatedFlags;
import dev.attune.services.write.edits.FileEdit;
import dev.attune.services.write.effect.WrittenKeys;
import dev.attune.services.write.gate.ReleaseGate;
import dev.attune.services.write.plan.NextContent;
import dev.attune.services.write.plan.Plan;
import dev.attune.services.write.plan.ResolvedEdit;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The checks that a write must get. They follow from its environment, its keys and what its writer has declared, and never from the command or
 * the route. The instances decide only whether a test is possible. Each constant is a row of the manual's table of checks.
 */
public enum RequiredChecks {
    /** The vote, and a test on a canary. */
    CANARY(""),
    /** The vote, and a first stage under the default guards. */
    STAGES(""),

    /** The vote. The bake time only reports, unless the environment lets it undo. */
    UNPROTECTED(""),
    LISTED_KEYS("the write changes only keys that are listed as needing no test"),
    INTENDED("its effect is intended"),
    UNDO("the write is an undo"),
    EMERGENCY("the write is an emergency release"),
    FLAG_OFF("the write only switches flags off, or creates flags that are off"),
    /** The vote, and a short test. Only the leader knows of an incident, so {@link #of} never returns this; see {@link IncidentRepair}. */
    INCIDENT(""),
    /** The writer cannot wait for minutes, or is a tuning policy, which has guards of its own. */
    CANNOT_WAIT("the SDK, clients of other servers, pins and tuning cannot wait for a test"),
    /** A forced release of a canary rule, or new ciphertexts for the same values. */
    FORCED(""),
    IMMEDIATE("the strategy immediate skips the vote and the test");

    private static final Set<String> OFF = Set.of("false", "off", "disabled");

    private final String exception;
    private final String word = name().toLowerCase(Locale.ROOT).replace('_', '-');

    RequiredChecks(String exception) {
        this.exception = exception;
    }

    /** Returns the checks of a write with this strategy. */
    public static RequiredChecks of(ReleaseGate.AdmittedPlan plan, WriteStrategy strategy) {
        if (strategy == WriteStrategy.IMMEDIATE) return IMMEDIATE;
        DeliveryDefaults environment = plan.files().get(0).environment().delivery();
        if (!environment.protect()) return UNPROTECTED;
        if (plan.metadata().has(Exemption.EMERGENCY)) return EMERGENCY;
        if (plan.isUndo()) return UNDO;
        if (plan.metadata().kind() == ReleaseKind.TUNING) return CANNOT_WAIT;
        if (holdsForAll(plan, RequiredChecks::switchesFlagsOff)) return FLAG_OFF;
        if (holdsForAll(plan, each -> isListed(each, environment))) return LISTED_KEYS;
        if (plan.isIntended()) return INTENDED;
        if (!canWait(plan)) return CANNOT_WAIT;
        return plan.allowsVote() ? CANARY : FORCED;
    }

    /** Returns the checks of a write whose writer or rollout policy has chosen stages. */
    public static RequiredChecks ofStaged(ReleaseGate.AdmittedPlan plan) {
        RequiredChecks checks = of(plan, WriteStrategy.CHECKED);
        return checks == CANARY ? STAGES : checks;
    }

    public boolean hasVote() {
        return this != IMMEDIATE && this != FORCED;
    }

    public boolean hasTest() {
        return this == CANARY || this == STAGES || this == INCIDENT;
    }

    /** Returns whether the write waits behind no test. It replaces one of the same keys. */
    public boolean isUrgent() {
        return this == LISTED_KEYS || this == FLAG_OFF || this == IMMEDIATE;
    }

    /** Returns why the write of a protected environment gets no test. */
    public Optional<String> describeException() {
        return exception.isEmpty() ? Optional.empty() : Optional.of(exception);
    }

    /** Returns the name in the API and in stored records. */
    public String word() {
        return word;
    }

    /** Returns whether the writer can wait for minutes. */
    public static boolean canWait(ReleaseGate.AdmittedPlan plan) {
        return !plan.metadata().has(Exemption.CANARY) && !CallerDeadline.isSet();
    }

    /** Returns whether a value switches a flag off. */
    public static boolean isOff(String value) {
        return OFF.contains(value.toLowerCase(Locale.ROOT));
    }

    private static boolean holdsForAll(ReleaseGate.AdmittedPlan plan, Predicate<ResolvedEdit> condition) {
        return plan.unwrap().files().stream().map(Plan.PlannedEdit::resolved).allMatch(condition);
    }

    private static boolean switchesFlagsOff(ResolvedEdit edit) {
        if (!edit.file().file().equals(FlagFileValidator.FILE) || edit.edit() instanceof FileEdit.OfCanary)
            return false;
        FileSnapshot file = edit.snapshot();
        // The write would end the test of another one that is creating the file.
        if (file.current() == 0
                && file.pointer().filter(each -> !each.locks().isEmpty()).isPresent()) return false;
        Optional<FlagFile> before = file.current() == 0
                ? Optional.of(FlagFile.parse(Bytes.EMPTY, NodeLimits.parsing()))
                : FlagFile.of(file.parse(file.readRelease(file.current())));
        if (before.isEmpty())
            return findKeys(edit).filter(keys -> keys.setsOnly(OFF)).isPresent();
        List<KeyEdit> named = edit.edit() instanceof FileEdit.EditKeys own ? own.keys() : List.of();
        return edit.newContent()
                .flatMap(next -> FlagFile.of(next.parse()))
                .filter(next -> next.onlySwitchesOff(
                        before.get(),
                        named.stream().map(KeyEdit::key).toList(),
                        flag -> !listRequestedFlags(file).contains(flag)))
                .isPresent();
    }

    /** Returns the flags that the readers of a file have asked for. One that is missing has the default in their code, which may be on. */
    private static Set<?> listRequestedFlags(FileSnapshot file) {
        KeyRange uses = EvaluatedFlags.ofReaders(
                new InstanceScope(file.file().environment(), file.file().application()));
        return file.view()
                .computeOnce(
                        uses,
                        Set.class,
                        () -> file.view().range(uses).stream()
                                .flatMap(each -> EvaluatedFlags.decode(each).entries().stream())
                                .map(EvaluatedFlags.Entry::flag)
                                .collect(Collectors.toSet()));
    }

    private static boolean isListed(ResolvedEdit edit, DeliveryDefaults environment) {
        KeyPatterns listed = environment.findUntestedKeys(edit.file().application());
        return !listed.patterns().isEmpty()
                && findKeys(edit)
                        .map(keys -> keys.areAll(listed::matchesAnySpelling))
                        .orElseGet(() -> listed.patterns().contains(KeyPatterns.WHOLE_FILE));
    }

    /** Returns empty if the edit creates or deletes its file, or if that has no keys. */
    private static Optional<WrittenKeys> findKeys(ResolvedEdit edit) {
        FileSnapshot file = edit.snapshot();
        if (edit.edit() instanceof FileEdit.OfCanary canary) return findRuleKeys(edit, canary.ruleName());
        NextContent content = edit.content();
        if (content == null || file.current() == 0 || !content.format().hasKeys()) return Optional.empty();
        return Optional.of(new WrittenKeys(file.parse(file.readRelease(file.current())), content.parse())
                .include(edit.edit() instanceof FileEdit.EditKeys named ? named.keys() : List.of()));
    }

    /** Instances can move between the current release, the rule before and after the edit, and the other rules. */
    private static Optional<WrittenKeys> findRuleKeys(ResolvedEdit edit, String name) {
        FileSnapshot file = edit.snapshot();
        if (!file.format().hasKeys()) return Optional.empty();
        Document current = file.parse(file.readRelease(file.current()));
        WrittenKeys keys = new WrittenKeys(
                current, edit.newContent().map(NextContent::parse).orElse(current));
        // A rule that is appended takes no instance from another one.
        boolean isAlone = file.findCanaryRule(name).isEmpty()
                && edit.edit() instanceof FileEdit.PutCanary put
                && put.rule().position() < 0;
        if (!isAlone)
            for (GrayRule each : file.present().gray()) keys.include(file.parse(file.readRelease(each.release())));
        return Optional.of(keys);
    }
}
