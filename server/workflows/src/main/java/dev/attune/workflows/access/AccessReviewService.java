package dev.attune.workflows.access;

import dev.attune.access.Permission;
import dev.attune.access.Principal;
import dev.attune.access.Role;
import dev.attune.api.access.AccessReview;
import dev.attune.config.settings.FileSettings;
import dev.attune.model.config.Coordinate;
import dev.attune.services.auth.AccessHolderReader;
import dev.attune.services.auth.LoginSource;
import dev.attune.services.auth.TokenActivityLog;
import dev.attune.services.auth.TokenService;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.base.keyspace.StoreView;
import dev.attune.services.base.keyspace.Transactions;
import java.time.Clock;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Lists who can read or change a file. Thread-safe; blocks. */
public final class AccessReviewService {
    private final KeyspaceClient store;
    private final TokenService tokens;
    private final Map<LoginSource, Map<String, Role>> externalRoles;
    private final Clock clock;

    /** @param externalRoles a live view of this node's login sources, with the role that each gives to its groups */
    public AccessReviewService(
            KeyspaceClient store, TokenService tokens, Map<LoginSource, Map<String, Role>> externalRoles, Clock clock) {
        this.store = store;
        this.tokens = tokens;
        this.externalRoles = externalRoles;
        this.clock = clock;
    }

    /** Reads every served file of the environment. Fails with {@code NOT_FOUND} if the file never existed. */
    public AccessReview review(Principal caller, Coordinate file) {
        caller.require(Permission.ADMIN);
        return new Transactions(store).read(ReadLevel.LINEARIZABLE, view -> {
            FileExposure exposure = new FileExposureFinder(view, file).find();
            // A person's logins are equal, and count once.
            Set<AccessReview.Holder> holders = new LinkedHashSet<>();
            AccessHolderReader reader = new AccessHolderReader(
                    view, tokens, each -> exposure.review(each).ifPresent(holders::add));
            reader.visitAll(externalRoles, exposure.listFiles(), clock.millis());
            return new AccessReview(
                    holders.stream()
                            .sorted(Comparator.comparing(AccessReview.Holder::kind)
                                    .thenComparing(AccessReview.Holder::name))
                            .toList(),
                    listLimits(view, file, reader.usesRecordedSince(), holders));
        });
    }

    private List<String> listLimits(
            StoreView view, Coordinate file, LocalDate recordedSince, Set<AccessReview.Holder> holders) {
        List<String> limits = new ArrayList<>();
        if (!externalRoles.isEmpty())
            limits.add(
                    "Members of LDAP and OpenID Connect groups are listed only while they are logged in. Look up the listed groups there.");
        if (holders.stream().anyMatch(each -> each.kind().equals("trust-rule")))
            limits.add(
                    "Only the issuer of a trust rule knows which workloads have its claims, or match several rules.");
        boolean isPublic = view.get(FileSettings.key(file.environment(), file.application(), file.file()))
                .filter(each -> FileSettings.decode(each.value()).shared())
                .isPresent();
        String importers = isPublic ? file.environment() : file.environment() + "/" + file.application();
        limits.add("Whoever can edit a file in " + importers
                + " can import this one. Earlier releases and copies of its values were not searched.");
        limits.add("The use of tokens is recorded since " + recordedSince + ". A node's last "
                + TokenActivityLog.FLUSH_INTERVAL.toMinutes() + " minutes may be missing.");
        return limits;
    }
}
