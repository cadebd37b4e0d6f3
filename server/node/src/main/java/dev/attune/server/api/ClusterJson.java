package dev.attune.server.api;

import static dev.attune.api.ApiValues.emptyToNull;
import static dev.attune.api.ApiValues.positiveOrNull;
import static dev.attune.api.ApiValues.timeOrNull;

import dev.attune.api.cluster.ClusterInfo;
import dev.attune.api.cluster.MemberInfo;
import dev.attune.api.cluster.MemberList;
import dev.attune.api.cluster.MemberReport;
import dev.attune.consensus.LogStatus;
import dev.attune.consensus.MemberId;
import dev.attune.consensus.Membership;
import dev.attune.services.base.cluster.ClusterStatus;
import dev.attune.services.base.cluster.Member;
import dev.attune.services.base.cluster.MemberHealth;
import dev.attune.services.base.cluster.Placement;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Converts the state of the cluster to the records of the REST API. */
public final class ClusterJson {
    private static final MemberReport.Replica NO_REPLICA =
            new MemberReport.Replica(null, null, null, null, null, null, null, null, null);
    private static final MemberReport.Upkeep NO_UPKEEP =
            new MemberReport.Upkeep(null, null, null, null, null, null, null, null, null, null);

    private ClusterJson() {}

    static ClusterInfo toInfo(ClusterStatus status) {
        LogStatus log = status.log();
        return new ClusterInfo(
                status.clusterId(),
                status.networkId(),
                log.self().value(),
                log.role().name().toLowerCase(Locale.ROOT),
                log.leader().map(MemberId::value).orElse(null),
                new ClusterInfo.Position(
                        log.term(),
                        status.revision(),
                        log.firstIndex(),
                        log.lastIndex(),
                        log.committedIndex(),
                        log.appliedIndex(),
                        status.stateHash()),
                listIds(log.membership()).stream()
                        .map(id -> toMember(status, id))
                        .toList(),
                status.alarms());
    }

    public static MemberList toMembers(ClusterStatus status, Map<MemberId, MemberHealth> health) {
        long newest = health.values().stream()
                .mapToLong(MemberHealth::appliedIndex)
                .max()
                .orElse(0);
        List<MemberReport> members = new ArrayList<>();
        for (MemberId id : listIds(status.log().membership())) {
            MemberHealth known = health.get(id);
            members.add(
                    known == null
                            ? new MemberReport(toMember(status, id), NO_REPLICA, NO_UPKEEP)
                            : new MemberReport(
                                    toMember(status, id), toReplica(known, newest), toUpkeep(known.upkeep())));
        }
        return new MemberList(members);
    }

    private static Set<MemberId> listIds(Membership members) {
        Set<MemberId> ids = new TreeSet<>(members.voters());
        ids.addAll(members.learners());
        return ids;
    }

    private static MemberInfo toMember(ClusterStatus status, MemberId id) {
        Optional<Member> addresses =
                status.members().stream().filter(each -> each.id().equals(id)).findFirst();
        Placement placement = addresses.map(Member::placement).orElse(Placement.NONE);
        return new MemberInfo(
                id.value(),
                kind(status.log().membership(), id),
                status.log().leader().filter(id::equals).isPresent(),
                addresses.map(Member::peerAddress).orElse(null),
                addresses.map(Member::apiAddress).orElse(null),
                placement.dataCenter().isEmpty() ? null : placement.dataCenter(),
                placement.replica() && status.log().membership().learners().contains(id) ? true : null,
                status.drained().contains(id) ? true : null);
    }

    private static String kind(Membership members, MemberId id) {
        if (!members.voters().contains(id)) return "learner";
        return members.witnesses().contains(id) ? "witness" : "voter";
    }

    private static MemberReport.Replica toReplica(MemberHealth health, long newestIndex) {
        boolean witness = health.stateHash().isEmpty();
        return new MemberReport.Replica(
                newestIndex - health.appliedIndex(),
                witness ? null : health.appliedIndex(),
                witness ? null : health.revision(),
                emptyToNull(health.stateHash()),
                health.diskFreeBytes(),
                health.diskBytes(),
                health.upkeep().diskFull() ? true : null,
                health.version(),
                health.instances());
    }

    private static MemberReport.Upkeep toUpkeep(MemberHealth.Upkeep upkeep) {
        MemberHealth.Backups backups = upkeep.backups();
        return new MemberReport.Upkeep(
                timeOrNull(upkeep.clockMillis()),
                timeOrNull(upkeep.certificateEndsMillis()),
                emptyToNull(upkeep.notReady()),
                upkeep.secretKeys().orElse(null),
                positiveOrNull(upkeep.refusingHosts()),
                positiveOrNull(upkeep.memory().indexPercent()),
                emptyToNull(upkeep.memory().fullShares()),
                emptyToNull(upkeep.missingKeys()),
                emptyToNull(upkeep.keyFileProblem()),
                backups.everyMillis() == 0
                        ? null
                        : new MemberReport.Backups(
                                backups.everyMillis(),
                                timeOrNull(backups.newestMillis()),
                                emptyToNull(backups.problem())));
    }
}
