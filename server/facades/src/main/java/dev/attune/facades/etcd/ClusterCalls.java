package dev.attune.facades.etcd;

import dev.attune.access.Permission;
import dev.attune.access.Principal;
import dev.attune.facades.etcd.wire.AlarmRequest;
import dev.attune.facades.etcd.wire.AlarmResponse;
import dev.attune.facades.etcd.wire.AuthenticateRequest;
import dev.attune.facades.etcd.wire.AuthenticateResponse;
import dev.attune.facades.etcd.wire.Member;
import dev.attune.facades.etcd.wire.MemberListRequest;
import dev.attune.facades.etcd.wire.MemberListResponse;
import dev.attune.facades.etcd.wire.StatusRequest;
import dev.attune.facades.etcd.wire.StatusResponse;
import dev.attune.http.Authorizer;
import dev.attune.http.Problems;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.services.base.keys.KeyService;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * etcd's authentication, membership and maintenance calls. Each node reports only itself, because any node serves any
 * call.
 */
final class ClusterCalls {
    /** The etcd version that this API emulates. */
    static final String VERSION = "3.4.23";

    private final KeyService keys;
    private final Authorizer authorizer;
    private final List<String> nodes;
    private final BooleanSupplier ready;

    /** @param nodes the addresses for the member list; empty for the address that the client used */
    ClusterCalls(KeyService keys, Authorizer authorizer, List<String> nodes, BooleanSupplier ready) {
        this.ready = ready;
        this.keys = keys;
        this.authorizer = authorizer;
        this.nodes = nodes;
    }

    List<EtcdCall<?, ?>> all() {
        return List.of(
                new EtcdCall<>(
                        "Auth/Authenticate",
                        "auth/authenticate",
                        Permission.PUBLIC,
                        AuthenticateRequest.getDefaultInstance(),
                        this::authenticate),
                new EtcdCall<>(
                        "Cluster/MemberList",
                        "cluster/member/list",
                        // As in etcd 3.4, because Patroni reads the list before it logs in.
                        Permission.PUBLIC,
                        MemberListRequest.getDefaultInstance(),
                        (caller, origin, request) -> members(origin, request)),
                new EtcdCall<>(
                        "Maintenance/Status",
                        "maintenance/status",
                        Permission.READ_KEYS,
                        StatusRequest.getDefaultInstance(),
                        this::status),
                new EtcdCall<>(
                        "Maintenance/Alarm",
                        "maintenance/alarm",
                        Permission.READ_KEYS,
                        AlarmRequest.getDefaultInstance(),
                        this::alarms));
    }

    /** The password is an Attune token, and the user name is ignored. The response returns the same token. */
    private CompletableFuture<AuthenticateResponse> authenticate(Principal caller, AuthenticateRequest request) {
        return authorizer.authenticate(Optional.of(request.getPassword())).handle((known, failure) -> {
            if (failure != null
                    && Problems.unwrap(failure) instanceof AttuneException limited
                    && limited.code() == ErrorCode.OVERLOADED) throw limited;
            if (failure != null) throw RequestMapper.invalid("authentication failed, invalid user ID or password");
            return AuthenticateResponse.newBuilder()
                    .setHeader(ResponseMapper.header(0))
                    .setToken(request.getPassword())
                    .build();
        });
    }

    private CompletableFuture<MemberListResponse> members(Supplier<String> origin, MemberListRequest request) {
        if (request.getLinearizable() && !ready.getAsBoolean()) throw LeaderGuard.noLeader();
        List<String> addresses = nodes.isEmpty() ? List.of(origin.get()) : nodes;
        return CompletableFuture.completedFuture(MemberListResponse.newBuilder()
                .setHeader(ResponseMapper.header(0))
                .addMembers(Member.newBuilder()
                        .setID(ResponseMapper.FIXED_ID)
                        .setName("attune")
                        .addAllClientURLs(addresses))
                .build());
    }

    private CompletableFuture<StatusResponse> status(Principal caller, StatusRequest request) {
        boolean hasLeader = ready.getAsBoolean();
        return keys.revision(caller)
                .thenApply(revision -> StatusResponse.newBuilder()
                        .setHeader(ResponseMapper.header(revision))
                        .setVersion(VERSION)
                        .setLeader(hasLeader ? ResponseMapper.FIXED_ID : 0)
                        .addAllErrors(hasLeader ? List.of() : List.of("etcdserver: no leader"))
                        .setRaftTerm(ResponseMapper.FIXED_ID)
                        .setRaftIndex(revision)
                        .setRaftAppliedIndex(revision)
                        .build());
    }

    private CompletableFuture<AlarmResponse> alarms(Principal caller, AlarmRequest request) {
        if (request.getAction() != AlarmRequest.AlarmAction.GET)
            throw RequestMapper.invalid("Attune does not raise or clear alarms through this API");
        return keys.revision(caller)
                .thenApply(revision -> AlarmResponse.newBuilder()
                        .setHeader(ResponseMapper.header(revision))
                        .build());
    }
}
