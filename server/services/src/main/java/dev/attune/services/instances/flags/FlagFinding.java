package dev.attune.services.instances.flags;

import dev.attune.api.health.Finding;
import dev.attune.config.instance.InstanceScope;
import dev.attune.config.record.Records;
import dev.attune.model.Bytes;
import dev.attune.model.config.Digests;
import dev.attune.model.flags.FlagVersion;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.kv.Operation;
import dev.attune.model.kv.SystemKeys;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.base.problems.OpenProblem;
import dev.attune.services.base.problems.ProblemScope;
import dev.attune.services.base.problems.ProblemSource;

/**
 * The newest variant of a flag that has done clearly worse than the others, in one application. Storing it is an event.
 *
 * @param application the one whose users were harmed
 * @param harm the figures in words
 * @param timeMillis in epoch milliseconds
 * @param remedy what Attune has done, or what a person can do, in sentences
 */
public record FlagFinding(
        String environment,
        String application,
        FlagVersion version,
        String variant,
        String harm,
        long timeMillis,
        boolean takenBack,
        String remedy) {
    public static final KeyRange ALL = KeyRange.prefix(SystemKeys.of("flag-harm/"));

    /** Returns the keys of the findings of an application or an environment. */
    public static KeyRange range(InstanceScope scope) {
        return KeyRange.prefix(ALL.start().concat(Bytes.utf8(scope.toPrefix())));
    }

    public static FlagFinding decode(KeyValue stored) {
        return Records.read(stored.value(), FlagFinding.class);
    }

    /** Returns the source of the harmful variants that are still served. */
    public static ProblemSource createProblemSource(KeyspaceClient store) {
        return nowMillis -> store.range(ALL, ReadLevel.STALE).stream()
                .map(FlagFinding::decode)
                .filter(each -> !each.takenBack)
                .map(each -> new OpenProblem(
                        ProblemScope.ofApplication(each.environment, each.application),
                        Finding.problem(
                                Finding.HARM,
                                each.environment + "/" + each.application + " " + each.flag(),
                                each.describe(),
                                each.remedy)))
                .toList();
    }

    public String flag() {
        return version.flag();
    }

    /** Returns the application whose file defines the flag. */
    public String owner() {
        return FlagReaders.findOwner(application, version.origin());
    }

    /** The name of a flag can have any characters. */
    public Bytes key() {
        return range(new InstanceScope(environment, application))
                .start()
                .concat(Bytes.utf8(Digests.sha256(Bytes.utf8(flag()))));
    }

    public Operation store() {
        return Operation.Put.of(key(), Records.write(this));
    }

    /** Returns the finding in one sentence. */
    public String describe() {
        return "In " + environment + "/" + application + ", the variant " + variant + " of the flag " + flag()
                + (takenBack ? " was" : " is") + " worse than the others: " + harm + ".";
    }

    public FlagFinding withRemedy(boolean isTakenBack, String sentences) {
        return new FlagFinding(environment, application, version, variant, harm, timeMillis, isTakenBack, sentences);
    }
}
