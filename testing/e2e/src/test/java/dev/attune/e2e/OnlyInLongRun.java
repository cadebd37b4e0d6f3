package dev.attune.e2e;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.condition.DisabledIfEnvironmentVariable;

/** Leaves a test out of {@code .ci/run}, unless that is given {@code --all}. Another test of the same kind must remain. */
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@DisabledIfEnvironmentVariable(named = "ATTUNE_SHORT_RUN", matches = "true", disabledReason = "needs .ci/run --all")
public @interface OnlyInLongRun {}
