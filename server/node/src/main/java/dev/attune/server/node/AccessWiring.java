package dev.attune.server.node;

import dev.attune.access.Role;
import dev.attune.http.Facade;
import dev.attune.http.LiveStreams;
import dev.attune.http.RouteTable;
import dev.attune.model.AttuneException;
import dev.attune.server.api.BrowserSessionRoutes;
import dev.attune.server.api.SessionCookie;
import dev.attune.server.api.TokenRoutes;
import dev.attune.server.api.TrustRoutes;
import dev.attune.server.api.UserRoutes;
import dev.attune.server.datadir.PrivateFile;
import dev.attune.server.login.IdentityProvider;
import dev.attune.server.login.IssuerKeyFetcher;
import dev.attune.server.login.IssuerKeyRefresher;
import dev.attune.server.login.KubernetesApi;
import dev.attune.server.login.LdapDirectory;
import dev.attune.server.login.LdapOptions;
import dev.attune.server.login.LoginRecheck;
import dev.attune.server.login.LoginRoutes;
import dev.attune.server.login.PasswordLogins;
import dev.attune.server.login.ProviderOptions;
import dev.attune.server.login.WorkloadAuthenticator;
import dev.attune.server.membership.LeaderTasks;
import dev.attune.server.options.NodeOptions;
import dev.attune.services.auth.AccessKeys;
import dev.attune.services.auth.BrowserSessions;
import dev.attune.services.auth.LoginService;
import dev.attune.services.auth.LoginSource;
import dev.attune.services.auth.PasswordHasher;
import dev.attune.services.auth.PeopleService;
import dev.attune.services.auth.RefusedTokens;
import dev.attune.services.auth.TokenActivityLog;
import dev.attune.services.auth.TokenRateLimiter;
import dev.attune.services.auth.TokenService;
import dev.attune.services.auth.TrustService;
import dev.attune.services.auth.UserService;
import dev.attune.services.auth.departures.DepartureService;
import dev.attune.services.base.audit.Audit;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.files.secrets.Secrets;
import dev.attune.workflows.access.AccessReviewRoutes;
import dev.attune.workflows.access.AccessReviewService;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/** Creates a node's tokens, logins and rate limit, and the streams that are closed when a permission is lost. */
final class AccessWiring {
    private static final long EXPIRY_SECONDS = 1;
    private static final long EVICTION_SECONDS = 60;

    private static final long KEY_REFRESH_SECONDS = 300;

    private final NodeCore core;
    private final NodeOptions options;
    private final Clock clock;
    private final TokenRateLimiter limiter = new TokenRateLimiter(System::nanoTime);
    private final RefusedTokens refused = new RefusedTokens();
    private final TokenService tokens;
    private final Map<LoginSource, Map<String, Role>> externalRoles = new ConcurrentHashMap<>();
    private volatile Optional<IdentityProvider> provider = Optional.empty();
    private volatile Optional<LdapDirectory> directory = Optional.empty();
    private volatile Optional<KubernetesApi> kubernetes = Optional.empty();

    AccessWiring(NodeCore core, NodeOptions options, Clock clock) {
        this.core = core;
        this.options = options;
        this.clock = clock;
        this.tokens = new TokenService(core.keyspace(), clock, limiter, refused);
        core.threads()
                .timer()
                .scheduleWithFixedDelay(limiter::evictIdle, EVICTION_SECONDS, EVICTION_SECONDS, TimeUnit.SECONDS);
    }

    TokenService tokens() {
        return tokens;
    }

    RefusedTokens refused() {
        return refused;
    }

    TokenRateLimiter limiter() {
        return limiter;
    }

    void allowLogins(ProviderOptions at) {
        provider = Optional.of(new IdentityProvider(at));
        externalRoles.put(LoginSource.OIDC, at.roles());
    }

    void useDirectory(LdapOptions ldap) {
        directory = Optional.of(new LdapDirectory(ldap));
        externalRoles.put(LoginSource.LDAP, ldap.roles());
    }

    void useKubernetes(KubernetesApi api) {
        kubernetes = Optional.of(api);
    }

    /** Returns whether the file holds an administrator token that the cluster accepts. Blocks. */
    boolean isAdministratorToken(Path file) {
        try {
            return tokens.isAdministrator(PrivateFile.readPrivate(file));
        } catch (IOException | AttuneException unusable) {
            return false;
        }
    }

    /** Creates the registry that closes streams when their token expires, is revoked or loses a grant. */
    LiveStreams createStreams() {
        LiveStreams streams = new LiveStreams(core.host().memory());
        tokens.onChanged(new TokenService.RightsListener() {
            @Override
            public void tokenRevoked(String tokenId, long revision) {
                streams.closeForToken(tokenId, revision);
            }

            @Override
            public void groupChanged(String group, long revision) {
                streams.closeForGroup(group, revision);
            }

            @Override
            public void unknown() {
                streams.closeAll();
            }
        });
        core.threads()
                .timer()
                .scheduleWithFixedDelay(
                        () -> streams.closeExpired(clock.millis()), 1, EXPIRY_SECONDS, TimeUnit.SECONDS);
        new LeaderTasks(core.threads(), () -> true)
                .every(
                        TokenActivityLog.FLUSH_INTERVAL.toSeconds(),
                        "token-activity",
                        () -> tokens.activity().flush(streams.listTokenIds()));
        return streams;
    }

    /** Mounts the routes for tokens, users, browser sessions and logins. */
    AccessKeys mount(RouteTable table, Secrets secrets, Audit audit) {
        AccessKeys signing = new AccessKeys(new KeyspaceClient(core.keyspace()), secrets, tokens);
        new TokenRoutes(tokens, signing).mount(table);
        BrowserSessions sessions = new BrowserSessions(core.keyspace(), tokens, audit, clock);
        SessionCookie cookie = new SessionCookie(
                sessions, core::clusterId, options.http().tls().isPresent());
        table.facade(Facade.api(cookie));
        KeyspaceClient store = new KeyspaceClient(core.keyspace());
        LoginService logins = new LoginService(store, audit, clock);
        new BrowserSessionRoutes(sessions, logins, cookie, clock).mount(table);
        UserService users = new UserService(store, logins, new PasswordHasher(PasswordHasher.ITERATIONS), audit);
        PeopleService people = new PeopleService(users, tokens, clock);
        new UserRoutes(users, people, new DepartureService(store, people, users, tokens, audit)).mount(table);
        PasswordLogins passwords = new PasswordLogins(users, logins, () -> directory, System::nanoTime);
        new LoginRoutes(logins, passwords, () -> provider).mount(table);
        LoginRecheck recheck = new LoginRecheck(logins);
        new LeaderTasks(core.threads(), () -> core.status().isLeader())
                .every(60, "ldap-recheck", () -> directory.ifPresent(recheck::run));
        mountTrust(table, new TrustService(store, audit, new IssuerKeyFetcher(() -> kubernetes)::fetch));
        new AccessReviewRoutes(new AccessReviewService(store, tokens, externalRoles, clock)).mount(table);
        return signing;
    }

    private void mountTrust(RouteTable table, TrustService trust) {
        new TrustRoutes(trust).mount(table);
        IssuerKeyRefresher refresher = new IssuerKeyRefresher(trust);
        tokens.acceptIdentityTokens(new WorkloadAuthenticator(trust, refresher, tokens, clock)::authenticate);
        LeaderTasks.onEveryNode(core.threads()).every(KEY_REFRESH_SECONDS, "issuer-keys", refresher::refreshAll);
    }
}
