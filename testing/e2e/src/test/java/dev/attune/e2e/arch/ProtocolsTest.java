package dev.attune.e2e.arch;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTag;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import dev.attune.access.FilePermissions;
import dev.attune.http.Routes;
import dev.attune.services.base.audit.AuditLog;
import dev.attune.services.base.cluster.ClusterOperations;
import dev.attune.services.base.keyspace.Keyspace;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.LeaseTracker;
import dev.attune.services.base.keyspace.Transactions;
import dev.attune.services.delivery.rollouts.RolloutOperations;
import dev.attune.services.files.secrets.Secrets;
import dev.attune.services.write.BatchQueries;
import dev.attune.services.write.DryRuns;
import dev.attune.services.write.EditResolver;
import dev.attune.services.write.WritePipeline;
import java.util.Set;

/** Protocols translate, and nothing else: who may do what is known to the services that they call. */
@AnalyzeClasses(packages = "dev.attune", importOptions = WithoutTests.class)
@ArchTag("static")
class ProtocolsTest {
    /** What checks no rights, or decides by them. */
    private static final Set<Class<?>> BEHIND_THE_SERVICES = Set.of(
            AuditLog.class,
            FilePermissions.class,
            ClusterOperations.class,
            WritePipeline.class,
            DryRuns.class,
            BatchQueries.class,
            EditResolver.class,
            Transactions.class,
            Keyspace.class,
            LeaseTracker.class,
            KeyspaceClient.class,
            RolloutOperations.class,
            Secrets.class);

    @ArchTest
    static final ArchRule protocols_do_not_reach_behind_the_services = noClasses()
            .that(DescribedPredicate.describe("speak a protocol", ProtocolsTest::isProtocol))
            .should()
            .dependOnClassesThat(DescribedPredicate.describe(
                    "lie behind the services",
                    type -> BEHIND_THE_SERVICES.stream().anyMatch(type::isEquivalentTo)));

    private static boolean isProtocol(JavaClass type) {
        String home = type.getPackageName();
        return type.isAssignableTo(Routes.class)
                || home.startsWith("dev.attune.autopilot.otlp")
                || home.startsWith("dev.attune.facades")
                || home.startsWith("dev.attune.server.api")
                || home.startsWith("dev.attune.server.grpc")
                || home.startsWith("dev.attune.server.session");
    }
}
