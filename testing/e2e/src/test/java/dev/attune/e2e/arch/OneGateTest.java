package dev.attune.e2e.arch;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongToAnyOf;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.equivalentTo;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaCodeUnit;
import com.tngtech.archunit.core.domain.JavaMethod;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTag;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import dev.attune.config.release.FilePlan;
import dev.attune.config.release.FilePlanner;
import dev.attune.config.release.Pointer;
import dev.attune.services.write.gate.ReleaseGate;
import dev.attune.services.write.plan.BatchPlanner;
import dev.attune.services.write.plan.EditValidator;
import dev.attune.services.write.plan.Plan;
import dev.attune.services.write.plan.VersionMerger;
import java.util.List;
import java.util.stream.Stream;

/**
 * What instances get is decided by the pointer of a file. Only the planner writes pointers, and only the write
 * pipeline uses the planner. A plan leaves the pipeline only after it has passed the gate.
 */
@AnalyzeClasses(packages = "dev.attune", importOptions = WithoutTests.class)
@ArchTag("static")
class OneGateTest {
    private static final String PIPELINE = "dev.attune.services.write";

    @ArchTest
    static void only_the_planner_writes_pointers(JavaClasses classes) {
        assertThat(callers(classes.get(Pointer.class).getMethod("encode")))
                .isNotEmpty()
                .allMatch(caller -> caller.getOwner().isEquivalentTo(FilePlanner.class));
    }

    @ArchTest
    static void only_the_pipeline_plans_a_write(JavaClasses classes) {
        List<JavaCodeUnit> writers = classes.get(FilePlanner.class).getMethods().stream()
                .filter(method -> method.getRawReturnType().isAssignableTo(FilePlan.class))
                // Moves a release that passed the gate when its rollout started.
                .filter(method -> !method.getName().equals("moveHeld"))
                .flatMap(OneGateTest::callers)
                .filter(caller -> !caller.getOwner().isEquivalentTo(FilePlanner.class))
                .toList();

        assertThat(writers)
                .isNotEmpty()
                .allMatch(caller -> caller.getOwner().getPackageName().startsWith(PIPELINE));
    }

    @ArchTest
    static final ArchRule only_the_pipeline_sees_a_plan_before_the_gate = noClasses()
            .that()
            .resideOutsideOfPackage(PIPELINE + "..")
            .or()
            .resideInAPackage(PIPELINE + ".publish")
            .should()
            .dependOnClassesThat(belongToAnyOf(Plan.class, BatchPlanner.class, EditValidator.class, VersionMerger.class)
                    .or(equivalentTo(ReleaseGate.class)));

    private static Stream<JavaCodeUnit> callers(JavaMethod method) {
        return method.getAccessesToSelf().stream().map(access -> access.getOrigin());
    }
}
