package dev.attune.server.api;

import dev.attune.access.Permission;
import dev.attune.api.cluster.AddMemberRequest;
import dev.attune.api.cluster.ClusterInfo;
import dev.attune.api.cluster.MemberList;
import dev.attune.api.cluster.TransferRequest;
import dev.attune.consensus.MemberId;
import dev.attune.http.ApiHeader;
import dev.attune.http.Reply;
import dev.attune.http.Request;
import dev.attune.http.Route;
import dev.attune.http.RouteTable;
import dev.attune.http.Routes;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.services.base.cluster.ClusterService;
import dev.attune.services.base.cluster.ClusterStatus;
import dev.attune.services.base.cluster.DrainService;
import dev.attune.services.base.cluster.Member;
import dev.attune.services.base.cluster.RebalanceService;
import dev.attune.services.base.cluster.RestoreService;

/** The cluster: status, members, leadership, backup. */
public final class ClusterRoutes implements Routes {
    // The largest record, the buffer that it is read from, and the chunks on their way to the client.
    private static final long BACKUP_BYTES = 12 << 20;

    private final ClusterService cluster;
    private final RestoreService restores;
    private final RebalanceService rebalancing;
    private final DrainService drains;

    public ClusterRoutes(
            ClusterService cluster, RestoreService restores, RebalanceService rebalancing, DrainService drains) {
        this.drains = drains;
        this.rebalancing = rebalancing;
        this.restores = restores;
        this.cluster = cluster;
    }

    @Override
    public void mount(RouteTable table) {
        table.add(Route.get("/api/v1/cluster", Permission.READ, "clusterStatus", this::status)
                .returns(200, ClusterInfo.class)
                .headers(ApiHeader.REVISION)
                .summary("What this node knows of the cluster"));
        table.add(Route.get("/api/v1/cluster/members", Permission.READ, "memberList", this::members)
                .returns(200, MemberList.class)
                .summary("Every member, with how it is: how many entries it is behind, its disk, version, instances and"
                        + " state; those fields are missing while it does not answer"));
        table.add(Route.post("/api/v1/cluster/members", Permission.ADMIN, "memberAdd", this::add)
                .accepts(AddMemberRequest.class)
                .returns(200, ClusterInfo.class)
                .headers(ApiHeader.REVISION)
                .summary("Adds a learner or a witness."));
        table.add(Route.post("/api/v1/cluster/members/{id}/promote", Permission.ADMIN, "memberPromote", this::promote)
                .returns(200, ClusterInfo.class)
                .headers(ApiHeader.REVISION)
                .summary("Lets a learner vote that has caught up"));
        table.add(Route.delete("/api/v1/cluster/members/{id}", Permission.ADMIN, "memberRemove", this::remove)
                .query("force", "true: remove it even if no majority of the remaining voters is available")
                .returns(200, ClusterInfo.class)
                .headers(ApiHeader.REVISION)
                .summary("Removes a member permanently"));
        mountDraining(table);
        table.add(Route.post("/api/v1/cluster/transfer", Permission.ADMIN, "leaderTransfer", this::transfer)
                .accepts(TransferRequest.class)
                .returns(200, ClusterInfo.class)
                .headers(ApiHeader.REVISION)
                .summary("Makes another member the leader."));
        table.add(Route.post("/api/v1/cluster/rebalance", Permission.ADMIN, "clusterRebalance", this::rebalance)
                .returns(200, ClusterInfo.class)
                .headers(ApiHeader.REVISION)
                .summary("Starts to move SDK clients from busy nodes to the others."));
        table.add(Route.get("/api/v1/cluster/snapshot", Permission.ADMIN, "snapshotDownload", this::snapshot)
                .query("stale", "true: return this node's data even if the cluster has no majority")
                .returns(200, "application/octet-stream")
                .headers(ApiHeader.CONTENT_DISPOSITION, ApiHeader.REVISION)
                .summary("All data as of one revision, with a checksum at its end"));
        table.add(Route.post("/api/v1/cluster/accept-restore", Permission.ADMIN, "restoreAccept", this::acceptRestore)
                .returns(200, ClusterInfo.class)
                .headers(ApiHeader.REVISION)
                .summary("Tells running clients of the backup's cluster to switch to this restored cluster"));
        table.add(Route.post("/api/v1/cluster/snapshot", Permission.ADMIN, "snapshotRestore", this::restore)
                .returns(412, "application/problem+json")
                .summary("Refused: a snapshot is restored offline into an empty data directory"));
    }

    private void mountDraining(RouteTable table) {
        table.add(Route.put("/api/v1/cluster/members/{id}/drain", Permission.ADMIN, "memberDrain", this::drain)
                .returns(200, ClusterInfo.class)
                .headers(ApiHeader.REVISION)
                .summary("Makes a member close its clients' connections and refuse new ones."));
        table.add(Route.delete("/api/v1/cluster/members/{id}/drain", Permission.ADMIN, "memberUndrain", this::undrain)
                .returns(200, ClusterInfo.class)
                .headers(ApiHeader.REVISION)
                .summary("Lets a drained member serve clients again."));
    }

    private Reply status(Request request) {
        ClusterStatus now = cluster.status(request.principal());
        return Reply.json(200, ClusterJson.toInfo(now)).revision(now.revision());
    }

    private Reply members(Request request) {
        ClusterStatus now = cluster.status(request.principal());
        return Reply.json(200, ClusterJson.toMembers(now, cluster.health(request.principal())));
    }

    private Reply add(Request request) {
        AddMemberRequest wanted = request.json(AddMemberRequest.class);
        if (wanted.id() == null || wanted.peerAddress() == null)
            throw new AttuneException(ErrorCode.INVALID_ARGUMENT, "id, peerAddress: missing (expected: both)");
        String apiAddress = wanted.apiAddress() == null ? "" : wanted.apiAddress();
        Member member = new Member(memberId(wanted.id()), wanted.peerAddress(), apiAddress);
        boolean witness = Boolean.TRUE.equals(wanted.witness());
        cluster.add(request.principal(), member, witness);
        return status(request);
    }

    private Reply promote(Request request) {
        cluster.promote(request.principal(), memberId(request.path("id")));
        return status(request);
    }

    private Reply remove(Request request) {
        cluster.remove(request.principal(), memberId(request.path("id")), request.queryFlag("force"));
        return status(request);
    }

    private Reply drain(Request request) {
        drains.drain(request.principal(), memberId(request.path("id")));
        return status(request);
    }

    private Reply undrain(Request request) {
        drains.undo(request.principal(), memberId(request.path("id")));
        return status(request);
    }

    private Reply transfer(Request request) {
        String to = request.json(TransferRequest.class).to();
        if (to == null) throw new AttuneException(ErrorCode.INVALID_ARGUMENT, "to: missing (expected: a member's id)");
        cluster.transferLeadership(request.principal(), memberId(to));
        return status(request);
    }

    private Reply rebalance(Request request) {
        rebalancing.start(request.principal());
        return status(request);
    }

    private Reply snapshot(Request request) {
        request.responseMemory().require(BACKUP_BYTES);
        ClusterService.Backup backup = cluster.backup(request.principal(), request.queryFlag("stale"));
        return Reply.download("application/octet-stream", backup::write)
                .header("Content-Disposition", "attachment; filename=\"attune.snapshot\"")
                .revision(cluster.status(request.principal()).revision());
    }

    private Reply acceptRestore(Request request) {
        restores.accept(request.principal());
        return status(request);
    }

    private Reply restore(Request request) {
        throw new AttuneException(
                ErrorCode.FAILED_PRECONDITION,
                "A running cluster is never overwritten. Start a new one from the file, in an empty data directory: attune"
                        + " server --data-dir DIR --restore FILE; or make the directory only: attune cluster snapshot"
                        + " restore FILE --data-dir DIR.");
    }

    private static MemberId memberId(String text) {
        try {
            return new MemberId(text);
        } catch (IllegalArgumentException e) {
            throw new AttuneException(
                    ErrorCode.INVALID_ARGUMENT,
                    "member id: malformed (expected: 1 to 63 of a-z, 0-9 and inner dashes)",
                    e);
        }
    }
}
