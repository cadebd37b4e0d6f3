package dev.attune.harness.junit;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.condition.DisabledIfEnvironmentVariable;

/** Leaves a test out of {@code .ci/run}, unless that is given {@code --all}. Another test of the same kind must remain. */
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@DisabledIfEnvironmentVariable(
        named = RunScope.SHORT_RUN_VARIABLE,
        matches = "true",
        disabledReason = "needs .ci/run --all")
public @interface OnlyInLongRun {}
