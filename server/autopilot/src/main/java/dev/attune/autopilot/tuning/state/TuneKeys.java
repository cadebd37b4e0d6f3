package dev.attune.autopilot.tuning.state;

import dev.attune.model.Bytes;
import dev.attune.model.config.Names;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.SystemKeys;
import dev.attune.services.files.policies.OverrideKind;
import java.util.Locale;

/**
 * The system keys of auto-tuning. {@code n} has 19 digits, so that the keys sort numerically.
 *
 * <pre>
 * tune/term                                                      the term of the leader that runs policies
 * tune/source/{environment}/{application}/{cluster}/{file}       a file that contains policies
 * tune/switch[/{environment}[/{application}]]                    a kill switch
 * tune/pause/{environment}/{application}/{policy}                a paused policy
 * tune/pin/{environment}/{application}/{key}                     a pinned key
 * tune/budget/{environment}[/{application}]                      the remaining budget of changes
 * tune/profile/{environment}/{application}/{policy}              a stored gain, which pauses its policy until that is resumed
 * tune/state/{environment}/{application}/{policy}                a policy's state
 * tuned/decision/{environment}/{application}/{policy}/{n}        a decision
 * tuned/outcome/{environment}/{application}/{policy}/{n}/{what}  an outcome of that decision
 * </pre>
 */
public final class TuneKeys {
    private static final String SWITCH = OverrideKind.KILL_SWITCH.folder();
    private static final String PIN = OverrideKind.PIN.folder() + "/";
    private static final String STATE = "tune/state/";
    private static final String DECISION = "tuned/decision/";
    private static final String OUTCOME = "tuned/outcome/";
    private static final int KEY_LENGTH_MAX = 512;

    private TuneKeys() {}

    public static final Bytes TERM = SystemKeys.of("tune/term");

    /** Returns the range of all keys but decisions and outcomes. They are few and small, and are read together. */
    public static KeyRange all() {
        return KeyRange.prefix(SystemKeys.of("tune/"));
    }

    /**
     * Returns a kill switch's key. An empty application means the environment, an empty environment the server cluster.
     */
    public static Bytes killSwitch(String environment, String application) {
        String path = SWITCH;
        if (!environment.isEmpty()) path += "/" + Names.require("environment", environment);
        if (!application.isEmpty()) path += "/" + Names.require("application", application);
        return SystemKeys.of(path);
    }

    public static KeyRange killSwitches() {
        return KeyRange.prefix(SystemKeys.of(SWITCH));
    }

    /** Returns the scope of a kill switch, for display. */
    public static String scopeOfSwitch(Bytes key) {
        String path = key.toUtf8().substring(1 + SWITCH.length());
        return path.isEmpty() ? "cluster" : path.substring(1);
    }

    public static Bytes pause(PolicyId policy) {
        return SystemKeys.of(OverrideKind.PAUSE.folder() + "/" + policy);
    }

    public static Bytes pin(String environment, String application, String key) {
        if (key.isEmpty() || key.length() > KEY_LENGTH_MAX)
            throw new IllegalArgumentException("key: " + key.length() + " characters (expected: 1..512)");
        return SystemKeys.of(PIN + Names.require("environment", environment) + "/"
                + Names.require("application", application) + "/" + key);
    }

    public static KeyRange pins(String environment, String application) {
        return KeyRange.prefix(SystemKeys.of(PIN + Names.require("environment", environment) + "/"
                + Names.require("application", application) + "/"));
    }

    /** Returns the config key that a pin's system key refers to. */
    public static String pinned(Bytes key) {
        return key.toUtf8().split("/", 5)[4];
    }

    public static Bytes budget(String environment) {
        return SystemKeys.of("tune/budget/" + environment);
    }

    public static Bytes budget(String environment, String application) {
        return SystemKeys.of("tune/budget/" + environment + "/" + application);
    }

    public static Bytes profile(PolicyId policy) {
        return SystemKeys.of("tune/profile/" + policy);
    }

    public static Bytes state(PolicyId policy) {
        return SystemKeys.of(STATE + policy);
    }

    static KeyRange states() {
        return KeyRange.prefix(SystemKeys.of(STATE));
    }

    /** Returns the policy that a state key belongs to. */
    static PolicyId policyOfState(Bytes key) {
        String[] parts = key.toUtf8().substring(1 + STATE.length()).split("/", -1);
        return new PolicyId(parts[0], parts[1], parts[2]);
    }

    public static Bytes decision(PolicyId policy, long number) {
        return SystemKeys.of(DECISION + policy + "/" + digits(number));
    }

    /** Returns the range of the decisions with {@code from <= number < to}. */
    public static KeyRange decisions(PolicyId policy, long from, long to) {
        return new KeyRange(decision(policy, from), decision(policy, to));
    }

    public static Bytes outcome(PolicyId policy, long decision, OutcomeEntry.What what) {
        return SystemKeys.of(
                OUTCOME + policy + "/" + digits(decision) + "/" + what.name().toLowerCase(Locale.ROOT));
    }

    /** Returns the range of the outcomes of the decisions with {@code from <= number < to}. */
    public static KeyRange outcomes(PolicyId policy, long from, long to) {
        return new KeyRange(
                SystemKeys.of(OUTCOME + policy + "/" + digits(from)),
                SystemKeys.of(OUTCOME + policy + "/" + digits(to)));
    }

    private static String digits(long number) {
        if (number < 0) throw new IllegalArgumentException("number: " + number + " (expected: >= 0)");
        return String.format(Locale.ROOT, "%019d", number);
    }
}
