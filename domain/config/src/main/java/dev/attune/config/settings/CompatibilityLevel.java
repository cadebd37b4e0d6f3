package dev.attune.config.settings;

import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;

/**
 * The version of Attune whose defaults a cluster uses. A new cluster has the newest level. An upgraded cluster keeps its
 * level until an administrator raises it. Level 0 is the versions up to 26f2b12, level 1 is 7b562636, level 2 is 1cd661d2,
 * level 3 is 0b4cc7c4, level 4 is ecddaee0, level 5 is f659d3f1, and level 6 is 83e399b9. No level follows.
 */
public record CompatibilityLevel(int number) {
    /** The level of this version. */
    public static final CompatibilityLevel NEWEST = new CompatibilityLevel(6);

    /** Everything that depends on the level. Code asks {@link #enables}, and never compares numbers. */
    public enum Behavior {
        FLAGD_BUCKETING(1, "Percentage splits of flags assign users as flagd does, so some users get another variant."),
        UNREADABLE_SECRETS_FAIL(
                1,
                "The compatibility APIs, attune exec and attune env fail instead of masking a secret that the token may not read."),
        CONSUL_DATACENTER_CHECKED(1, "The Consul API refuses requests for a datacenter other than its own."),
        SPRING_BOOLEANS_NORMALIZED(1, "Spring Cloud Config clients get true and false for YAML's on, off, yes and no."),
        DATA_FILES_NOT_EXPORTED(
                1, "attune exec and attune env create no variables from data files such as flags.json."),
        STRAY_SECRET_MARKS_REFUSED(1, "{secret} is refused in raw keys and in comments, where it is not encrypted."),
        GOALS_NEED_NO_GAIN(
                1, "A goal policy without a gain or a profile changes its key instead of only recommending."),
        GUARDS_CRITICAL(1, "A guard with expr or counts is critical unless it says critical: false."),
        GUARD_COUNTERS_CHECKED(1, "A rollout is refused if no instance has sent the event counter of a counts guard."),
        POLICY_FILES_BY_NAME(2, "An application gets a .policy file only if it subscribes to it by name."),
        CHECKED_DELIVERY(2, "A write is refused if a connected instance rejects it, unless its strategy is immediate."),
        TUNING_IMMEDIATE(2, "A tuning policy without a strategy changes its key at once, also without an envelope."),
        FLAG_OFF_FIRST(
                2,
                "A policy that turns a flag off aborts a rollout of that flag, and acts again after a manual change."),
        GUARD_SERIES_CHECKED(
                2, "A rollout is refused if Prometheus has no series of a guard's metrics for the instances."),
        MISSING_KEY_REFUSES_CLIENTS(
                2,
                "A node that lacks an encryption key is not ready and refuses clients while another node has the key."),
        PROMOTION_KEEPS_SECRETS(2, "A promotion overwrites or removes a secret only if --key names it."),
        PROMOTION_COPIES_WHOLE(2, "A promotion removes the parts of a list or a flag that only the target has."),
        SECRETS_NAMED(
                2,
                "{secret} without a value keeps the stored value, and apply deletes a secret only if --delete-secret names it."),
        FLAG_VARIANTS_CHECKED(2, "A flag whose targeting names an unknown variant is refused."),
        TEMPLATES_CHECKED(3, "A template with a syntax error is refused."),
        JSON_AS_WRITTEN(
                3, "The agent's JSON file keeps names with dots whole, and values such as 0660 and off as strings."),
        SECRETS_NEED_OWNER(
                3,
                "The agent rejects a secret in a file that every user can read, until it has an owner or mode for it."),
        OVERLAY_GRANTS(2, "A grant such as prod/orders/east/* covers the overlay east, and not only a folder east."),
        REPLACED_SECRETS_ENCRYPTED(
                2, "An unmarked value that replaces a secret is also encrypted when a whole file is written."),
        YAML_TAGS_REFUSED(
                3,
                "YAML with a tag that Spring Boot refuses, or with an unquoted value such as !word or &word, is refused."),
        WEAK_PASSWORDS_REFUSED(3, "A new password needs 15 characters, and must not be easy to guess."),
        LDAP_GROUP_BASE_REQUIRED(3, "LDAP logins fail on a node without --ldap-group-base-dn."),
        SILENCE_REFUSES(3, "A checked write is refused if no connected instance of an application votes on it."),
        SDK_WRITES_AWAIT_OUTCOME(3, "A write of the SDK does not succeed while instances are still applying it."),
        DRY_RUN_VOTE_REFUSES(3, "attune apply --dry-run fails if a running instance rejects the files."),
        WRITES_RESTART(3, "In an environment with --restart, set, put and rollback also restart instances."),
        OLD_ROLLBACKS_GATED(
                3,
                "Approvals and freezes apply to a rollback past the previous release, or of somebody else's rollback or emergency release."),
        GOALS_STATE_DIRECTION(3, "A goal policy is refused unless it says which values of its key help."),
        STOPPED_POLICIES_RESTORE(
                3, "A tuned key returns to its declared value when its policy stops, is switched off or is deleted."),
        APPROVAL_BINDS_DEFAULT(3, "A change that was approved without a strategy cannot be released with one."),
        SECRETS_STAY(3, "promote and apply copy the value of a secret from another environment only if it is named."),
        COMMANDS_MASK_SECRETS(
                3,
                "attune get -o json, watch, application effective and application variables (env) mask secrets. Scripts need --reveal."),
        READABLE_OUTPUT(
                3, "Commands print settings as tables and states as words, also into a pipe. Scripts need -o json."),
        METRIC_SETTINGS_MERGED(3, "attune metrics settings changes only the given options. --clear replaces all."),
        SET_TAKES_ONE_PAIR(3, "attune set refuses two KEY=VALUE arguments instead of using the first as the key."),
        OVERLAYS_KEEP_SECRETS(3, "A key that is secret in the default file is encrypted when an overlay adds it."),
        EMERGENCIES_STAY(3, "apply and promote refuse to undo an emergency release."),
        PROMOTION_RELEASES_APPROVED(3, "A repeated promotion releases its change request once that is approved."),
        AUTHORS_NEED_OTHERS(
                3,
                "The author of a commit or a promoted release cannot approve it, and no author can skip approved stages."),
        EXEC_SETTLES_LONGER(
                3, "A program that attune exec has restarted must stay up for 10 or 30 seconds instead of 3."),
        ROLLBACKS_STAY(
                4,
                "apply and promote refuse to undo a rollback. Approvals and freezes apply to a rollback of somebody else's change of a secret."),
        CANARIES_FOLLOW(4, "A canary rule gets later changes of the keys that it does not override."),
        AGENTS_TAKE_TURNS(4, "From their next start, agents with --health or a preset reload one host at a time."),
        TUNING_CONTINUES(
                4,
                "A deployed value of a tuned key does not suspend its policy, and a lowered limit returns when its metrics stop."),
        ROLLBACKS_STOP_ROLLOUTS(
                5, "Every rollback to a release or a time stops the rollouts of its files that began later."),
        OLDER_COMMITS_REFUSED(5, "apply refuses a commit that is older than the one that was last applied."),
        PROFILES_ADD(5, "apply --profile imports a Spring profile in addition to that of the environment."),
        WAIT_ONLY_WAITS(5, "With apply, promote and change, --wait does not select the strategy atomic."),
        QUEUED_EDITS_WAIT(5, "With --if-busy queue, a command waits for a rollout whose keys it would revert."),
        SECRETS_RETURN_WITH_WRITE(
                5,
                "A rollback to a time restores a secret that was written with any other key, not only with its user name or address."),
        FAILED_VALUES_STAY(5, "apply and promote refuse to repeat a value with which an instance has failed."),
        CAREFUL_FILE_ROLLBACK(
                6,
                "rollback FILE refuses to change another application, to empty its own, to undo a rollback or to skip a refused write."),
        NAMES_ERASABLE(6, "An administrator can erase a deleted application or environment."),
        RESTORES_HOLD_RELEASES(6, "After a restore, overdue scheduled changes and staged rollouts wait for a person."),
        EXPORTS_RECOGNIZED(
                6, "apply ENV/APP takes the application from an export, instead of reading the export as its folder."),
        UNDOS_RESTART(6, "The rollback of a release with --restart restarts instances too."),
        STOPPED_EDITS_STAY(
                6,
                "apply and promote refuse any part of an aborted or rolled-back edit, also in lists, text and renamed files, and accept other values."),
        EVERY_PROBLEM_COUNTS(
                6,
                "attune cluster doctor also fails for problems of applications, channels, rollouts and background tasks."),
        EVERY_WARNING_COUNTS(
                6,
                "--fail-on-warning fails on every warning that --accept-warning does not name. A CLI without that option stays lenient."),
        PROMOTION_FOLLOWS_SOURCE(
                6,
                "promote keeps the position of a new key, and stops any promoted rollout whose keys the source has changed or removed."),
        CHECKOUTS_KEEP_COMMIT(
                6,
                "apply checks the authors and the order of a modified checkout, and refuses a commit that its branch has left behind."),
        ALL_AUTHORS_COUNT(
                6,
                "An author cannot approve a change that has many authors, or the promotion of a value that is over 50 releases old."),
        PATTERNS_COVER_MORE(
                6,
                "A rollout policy also covers the keys below its patterns, their other spellings, and new shared files and shared profiles. The pattern * covers files without keys."),
        SCHEMAS_MATCH_SPELLINGS(
                6, "A schema also checks dotted keys, and other spellings such as maxSize for max-size."),
        GUARDS_COMPARE_ROUTES(
                6,
                "HTTP guards compare each route, pause for new redirects, and wait while the fleet is far worse than before the rollout."),
        GUARD_TARGETS_CHECKED(
                6,
                "A rollout is refused if the policy in guardsFrom is gone, or if no metric of a PromQL guard exists, however the query is written."),
        RELEASES_STORE_EDIT(
                6,
                "Declaring a tuned value makes a release, and a rollback does not declare one. A queued rollout keeps the keys of the rollouts before it."),
        PINS_HOLD_VALUES(
                6,
                "apply keeps a value from tune pin, and a pin without a value ends with the value that the key had."),
        ROLLOUTS_AWAIT_FLEET(
                6,
                "Each application of a rollout gets a canary, an instance that joins can reject the release, the successor of a crashed one cannot confirm it alone, and a restart waits for a starting instance."),
        DELEGATED_TOKENS(
                6, "The verb issue-token can be granted, with which a team issues the tokens of its applications."),
        RULES_FOLLOW_RENAME(
                6,
                "A rename takes approvals, freezes, kill switches, pins and pauses along, and the stricter rule wins."),
        CANARY_REQUESTS_CONFLICT(
                6, "A request that sets a canary rule is refused if somebody has changed or dropped that rule since."),
        ;

        private final int since;
        private final String description;

        Behavior(int since, String description) {
            this.since = since;
            this.description = description;
        }

        /** Returns the lowest level with this behavior. */
        public int since() {
            return since;
        }

        public String description() {
            return description;
        }

        /** Returns the name in the API. */
        public String word() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    public CompatibilityLevel {
        if (number < 0) throw new IllegalArgumentException("level: " + number + " (expected: >= 0)");
    }

    public boolean enables(Behavior behavior) {
        return number >= behavior.since;
    }

    /** Returns the behaviors that a higher level adds to this one. */
    public List<Behavior> listAddedBy(CompatibilityLevel higher) {
        return Arrays.stream(Behavior.values())
                .filter(each -> higher.enables(each) && !enables(each))
                .sorted(Comparator.comparingInt(Behavior::since))
                .toList();
    }
}
