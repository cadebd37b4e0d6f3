package dev.attune.harness.junit;

import java.util.List;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.platform.commons.support.AnnotationSupport;

/** Evaluates {@link Needs}. */
final class NeedsCondition implements ExecutionCondition {
    @Override
    public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
        List<String> requirements = AnnotationSupport.findAnnotation(context.getElement(), Needs.class)
                .map(needs -> List.of(needs.value()))
                .orElse(List.of());
        return evaluate(requirements, Boolean.getBoolean("attune.full"));
    }

    static ConditionEvaluationResult evaluate(List<String> requirements, boolean fullRun) {
        List<String> problems = requirements.stream()
                .flatMap(requirement -> ToolProbe.findProblem(requirement).stream())
                .toList();
        if (problems.isEmpty()) {
            return ConditionEvaluationResult.enabled("all requirements are met");
        }
        String reason = String.join("; ", problems);
        if (fullRun) {
            throw new IllegalStateException(reason + ". The full run skips no test; .ci/install installs the tools.");
        }
        return ConditionEvaluationResult.disabled(reason);
    }
}
