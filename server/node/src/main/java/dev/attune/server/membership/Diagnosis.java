package dev.attune.server.membership;

import static dev.attune.api.ApiValues.orEmpty;
import static java.util.Objects.requireNonNullElse;

import dev.attune.api.access.TokenInfo;
import dev.attune.api.cluster.MemberReport;
import dev.attune.api.health.Finding;
import dev.attune.api.health.Finding.Severity;
import dev.attune.server.state.SpaceRule;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Finds problems in the members and tokens that the API reports. */
public final class Diagnosis {
    private static final long BEHIND_MAX = 10_000;
    private static final int INDEX_PERCENT_HIGH = 80;
    private static final int INDEX_PERCENT_FULL = 95;
    private static final int UNEVEN_INSTANCES_MIN = 20;
    private static final Duration CLOCKS_APART_MAX = Duration.ofSeconds(10);
    private static final Duration SOON = Duration.ofDays(30);
    private static final Duration VERY_SOON = Duration.ofDays(7);

    private final List<MemberReport> members;
    private final List<MemberReport> answering;
    private final Instant now;
    private final List<Finding> findings = new ArrayList<>();

    private Diagnosis(List<MemberReport> members, Instant now) {
        this.members = members;
        this.answering = members.stream()
                .filter(each -> each.replica().version() != null)
                .toList();
        this.now = now;
    }

    /** Returns the findings, with problems before advice. */
    public static List<Finding> of(List<MemberReport> members, List<TokenInfo> tokens, Instant now) {
        Diagnosis diagnosis = new Diagnosis(members, now);
        diagnosis.voters();
        diagnosis.members.forEach(diagnosis::member);
        diagnosis.answering.forEach(diagnosis::checkMemory);
        diagnosis.together();
        diagnosis.checkBalance();
        diagnosis.compareSecretKeys();
        diagnosis.countRefusingClients();
        tokens.forEach(diagnosis::token);
        diagnosis.checkAdministrators(tokens);
        return diagnosis.findings.stream()
                .sorted(Comparator.comparing(Finding::severity))
                .toList();
    }

    /** Returns whether only administrators may see a finding, because it is about tokens. */
    public static boolean isAboutTokens(Finding finding) {
        return finding.code().equals("token-expires") || finding.code().equals("last-admin-token-expires");
    }

    private void voters() {
        List<MemberReport> voters =
                members.stream().filter(each -> !isLearner(each)).toList();
        long up = voters.stream().filter(answering::contains).count();
        if (members.isEmpty())
            problem(
                    "not-a-member",
                    "",
                    "This node has not joined a cluster yet.",
                    "Its log says what it waits for. Ask another node by --endpoints.");
        else if (!answering.isEmpty() && answering.stream().allMatch(Diagnosis::isReplica))
            problem(
                    "replica-cut-off",
                    "",
                    "This read replica reaches no voter, and serves the data that it has.",
                    "Check the network between the regions, and run the doctor on a voter with --endpoints.");
        else if (!hasLeader())
            problem(
                    "no-leader",
                    "",
                    "As seen from " + nameAnswering() + ", there is no leader, and " + up + " of " + voters.size()
                            + " voters respond." + (mayBeCutOff() ? " " + describeCutOff() : ""),
                    "First save this node's data: attune cluster snapshot save FILE --stale. Then run the doctor on another node"
                            + " with --endpoints. If that has a leader, repair the network. Otherwise start the missing nodes.");
        else if (voters.size() < 3)
            advice(
                    "few-voters",
                    "",
                    "The loss of one node stops this cluster.",
                    "Run three: attune server --id NEW --join HOST:PORT, then attune cluster make-voter NEW");
    }

    /** A minority cannot tell whether the other voters are down, or work without it. */
    private boolean mayBeCutOff() {
        long voters = members.stream().filter(each -> !isLearner(each)).count();
        return !hasLeader()
                && 2 * answering.stream().filter(each -> !isLearner(each)).count() <= voters;
    }

    private String describeCutOff() {
        return nameAnswering() + " may be cut off while the other nodes work.";
    }

    private String nameAnswering() {
        return answering.isEmpty()
                ? "this node"
                : answering.stream().map(each -> each.info().id()).collect(Collectors.joining(", "));
    }

    private boolean hasLeader() {
        return answering.stream().anyMatch(each -> each.info().leader());
    }

    private static boolean isLearner(MemberReport member) {
        return member.info().kind().equals("learner");
    }

    private static boolean isReplica(MemberReport member) {
        return member.info().describeKind().equals("replica");
    }

    private void member(MemberReport member) {
        String id = member.info().id();
        if (!answering.contains(member)) {
            problem(
                    "member-silent",
                    id,
                    id + " does not answer at " + orEmpty(member.info().peerAddress()) + ".",
                    mayBeCutOff()
                            ? describeCutOff() + " Check the network, and whether " + id + " is running."
                            : "Start it, or look at its log and the network."
                                    // Replacing a member needs a majority.
                                    + (hasLeader() && !isReplica(member)
                                            ? " If the machine is gone, run on a new one: attune server --id NEW --join HOST:PORT"
                                                    + " --token-file FILE --replace " + id
                                            : ""));
            return;
        }
        String notReady = orEmpty(member.upkeep().notReady());
        boolean alreadyReported = notReady.equals("no leader")
                && findings.stream().anyMatch(each -> each.code().equals("no-leader"));
        if (Objects.equals(member.info().drained(), true))
            advice(
                    "member-drained",
                    id,
                    id
                            + (notReady.isEmpty()
                                    ? " is drained, but serves clients until another node can."
                                    : " is drained."),
                    "Remove it with attune cluster remove " + id + ", or use it again: attune cluster drain " + id
                            + " --undo");
        else if (!notReady.isEmpty() && !alreadyReported)
            problem(
                    "member-not-ready",
                    id,
                    id + (isReplica(member) ? " is not current: " : " does not serve: ") + notReady,
                    "Look at its log.");
        long behind = requireNonNullElse(member.replica().behind(), 0L);
        if (behind > BEHIND_MAX)
            problem(
                    "member-behind",
                    id,
                    id + " is " + behind + " changes behind.",
                    "If that does not shrink, look at its disk and its network.");
        else if (isLearner(member) && !isReplica(member) && notReady.isEmpty())
            advice("learner", id, id + " has caught up and does not vote.", "attune cluster make-voter " + id);
        long free = requireNonNullElse(member.replica().diskFreeBytes(), 0L);
        if (Objects.equals(member.replica().diskFull(), true))
            problem(
                    "disk-full",
                    id,
                    id + " refuses writes, because its disk has only " + (free >> 20) + " MB left.",
                    "Give it more space. " + SpaceRule.REMEDY);
        else if (free < requireNonNullElse(member.replica().diskBytes(), 0L) / 10)
            findings.add(new Finding(
                    free < 1L << 30 ? Severity.PROBLEM : Severity.ADVICE,
                    "disk-low",
                    id,
                    "The disk of " + id + " has " + (free >> 20) + " MB left.",
                    "Give it more space. " + SpaceRule.REMEDY));
        parseTime(member.upkeep().certificateExpires())
                .ifPresent(end -> expiry(
                        "certificate-expires",
                        id,
                        "A certificate of " + id,
                        end,
                        "Replace its files; the node takes them up without a restart."));
        if (member.upkeep().missingSecretKeys() != null)
            problem(
                    "secret-key-missing",
                    id,
                    id + " cannot decrypt released secrets, because it lacks these encryption keys: "
                            + String.join(", ", member.upkeep().missingSecretKeys()) + ".",
                    "Add them to the file secret-keys in its data directory. Backups do not contain that file.");
        if (member.upkeep().secretKeyFileProblem() != null)
            problem(
                    "secret-key-file-invalid",
                    id,
                    id + " cannot read its encryption keys: " + member.upkeep().secretKeyFileProblem(),
                    "Repair the file before you restart the node. Until then, the node uses the keys that it has loaded.");
        if (member.upkeep().backups() != null) backups(id, member.upkeep().backups());
    }

    private void backups(String id, MemberReport.Backups backups) {
        Instant due = now.minusMillis(2 * backups.everyMillis());
        String next =
                "Check that the node can reach the leader and write to its --backup-dir, and that there is space.";
        if (backups.problem() != null)
            problem("backup-failed", id, id + " cannot save backups: " + backups.problem(), next);
        else
            parseTime(backups.newest())
                    .filter(due::isAfter)
                    .ifPresent(newest ->
                            problem("backup-old", id, "The newest backup of " + id + " is from " + newest + ".", next));
    }

    private void checkMemory(MemberReport member) {
        String id = member.info().id();
        int percent = requireNonNullElse(member.upkeep().indexPercent(), 0);
        if (percent >= INDEX_PERCENT_HIGH)
            findings.add(new Finding(
                    percent >= INDEX_PERCENT_FULL ? Severity.PROBLEM : Severity.ADVICE,
                    "index-full",
                    id,
                    "The key index of " + id + " is at " + percent
                            + "% of its limit. At 100%, new keys and releases are refused.",
                    "Raise ATTUNE_HEAP, one node at a time. " + SpaceRule.REMEDY));
        List<String> full = new ArrayList<>(requireNonNullElse(member.upkeep().fullMemoryShares(), List.of()));
        if (full.remove("signals"))
            advice(
                    "metrics-dropped",
                    id,
                    id
                            + " dropped application metrics in the last 5 minutes: their memory is full, or over 1,000 applications report.",
                    "Send fewer series, or raise ATTUNE_HEAP. To see what an application sends: attune metrics list");
        if (!full.isEmpty())
            advice(
                    "memory-full",
                    id,
                    id + " reached its memory limit for " + String.join(", ", full) + " in the last 5 minutes.",
                    "If this continues, raise ATTUNE_HEAP, or send fewer large requests at once.");
    }

    private void checkBalance() {
        IntSummaryStatistics instances = answering.stream()
                .filter(each -> each.replica().stateHash() != null
                        && !isLearner(each)
                        && each.upkeep().notReady() == null)
                .mapToInt(each -> requireNonNullElse(each.replica().instances(), 0))
                .summaryStatistics();
        if (instances.getMax() >= UNEVEN_INSTANCES_MIN && instances.getMax() > 1.75 * instances.getAverage())
            advice(
                    "instances-uneven",
                    "",
                    "One node serves " + instances.getMax() + " of the " + instances.getSum() + " instances.",
                    "attune cluster rebalance");
    }

    private void together() {
        Map<String, List<String>> versions =
                groupIds(each -> orEmpty(each.replica().version()));
        if (versions.size() > 1)
            advice(
                    "versions-differ",
                    "",
                    "The nodes run different releases: " + versions,
                    "Finish the upgrade, one node after another.");
        List<Instant> clocks = answering.stream()
                .flatMap(each -> parseTime(each.upkeep().clock()).stream())
                .sorted()
                .toList();
        if (!clocks.isEmpty() && clocks.get(0).plus(CLOCKS_APART_MAX).isBefore(clocks.get(clocks.size() - 1)))
            advice(
                    "clocks-differ",
                    "",
                    "The clocks differ: "
                            + groupIds(each -> orEmpty(each.upkeep().clock())),
                    "Synchronise them. Tokens and scheduled releases go by them; the safety of the data does not.");
        if (!members.isEmpty()
                && answering.equals(members)
                && members.stream().noneMatch(each -> each.upkeep().backups() != null))
            advice("no-backups", "", "No node saves backups.", "Start at least one with --backup-dir DIR.");
    }

    /** A member that lacks an encryption key serves no application whose secrets use that key. */
    private void compareSecretKeys() {
        Map<String, List<String>> keys = new TreeMap<>();
        for (var member : answering)
            if (member.upkeep().secretKeys() != null)
                keys.put(member.info().id(), member.upkeep().secretKeys());
        List<String> all =
                keys.values().stream().flatMap(List::stream).distinct().toList();
        keys.forEach((id, own) -> {
            List<String> missing =
                    all.stream().filter(key -> !own.contains(key)).toList();
            if (!missing.isEmpty())
                problem(
                        "secret-keys-differ",
                        id,
                        id + " lacks encryption keys that other nodes have: " + String.join(", ", missing) + ".",
                        "Add the missing lines to its file secret-keys. No restart is needed. If two keys have the same name, back up both first: secrets may need either.");
        });
    }

    /** Clients try every node in turn, so each node sees the same hosts. */
    private void countRefusingClients() {
        int hosts = answering.stream()
                .mapToInt(each -> requireNonNullElse(each.upkeep().refusingHosts(), 0))
                .max()
                .orElse(0);
        if (hosts > 0)
            problem(
                    "clients-refuse-restore",
                    "",
                    "Applications on " + hosts + (hosts == 1 ? " host" : " hosts")
                            + " refuse this restored cluster and get no updates.",
                    "Check the restored values, then run: attune cluster accept-restore. Restart the applications that still refuse.");
    }

    private void checkAdministrators(List<TokenInfo> tokens) {
        tokens.stream()
                .filter(each -> each.role().equals("admin") && each.login() == null)
                .map(each -> parseTime(each.expires()).orElse(Instant.MAX))
                .max(Comparator.naturalOrder())
                .filter(last -> last.isBefore(now.plus(VERY_SOON)))
                .ifPresent(last -> advice(
                        "last-admin-token-expires",
                        "",
                        "No administrator token is valid after " + last.truncatedTo(ChronoUnit.SECONDS) + ".",
                        "Create a permanent one: attune token create NAME --role admin --to FILE"));
    }

    /** Groups the ids of the responding members by the value of a field. */
    private Map<String, List<String>> groupIds(Function<MemberReport, String> field) {
        Map<String, List<String>> ids = new TreeMap<>();
        for (var member : answering)
            ids.computeIfAbsent(field.apply(member), first -> new ArrayList<>())
                    .add(member.info().id());
        return ids;
    }

    private void token(TokenInfo token) {
        // Ignore tokens with a lifetime of at most a day, which are meant to expire.
        Instant shortLived = parseTime(token.created()).orElse(now).plus(Duration.ofDays(1));
        parseTime(token.expires())
                .filter(end -> end.isAfter(shortLived) && end.isAfter(now))
                .ifPresent(end -> expiry(
                        "token-expires",
                        token.id(),
                        "The token " + token.name(),
                        end,
                        "Create another, put it into the files of its users, then: attune token revoke " + token.id()));
    }

    private void expiry(String code, String subject, String what, Instant end, String next) {
        if (end.isAfter(now.plus(SOON))) return;
        Severity severity = end.isAfter(now.plus(VERY_SOON)) ? Severity.ADVICE : Severity.PROBLEM;
        findings.add(new Finding(
                severity,
                code,
                subject,
                what + (end.isAfter(now) ? " expires at " : " expired at ") + end.truncatedTo(ChronoUnit.SECONDS) + ".",
                next));
    }

    private static Optional<Instant> parseTime(@Nullable String text) {
        return Optional.ofNullable(text).filter(each -> !each.isEmpty()).map(Instant::parse);
    }

    private void problem(String code, String subject, String what, String next) {
        findings.add(Finding.problem(code, subject, what, next));
    }

    private void advice(String code, String subject, String what, String next) {
        findings.add(Finding.advice(code, subject, what, next));
    }
}
