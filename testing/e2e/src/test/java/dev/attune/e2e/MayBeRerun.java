package dev.attune.e2e;

import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;

/**
 * Runs a failed integration test once more. Use it only for a browser or a third-party client, whose timing the test cannot control.
 * Never use it for a checker or a differential test, where one failure proves a bug.
 */
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@Inherited
@Tag("rerun")
public @interface MayBeRerun {}
