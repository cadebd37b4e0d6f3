package dev.attune.testkit;

import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Sets the compatibility level of a test class's {@link TestServer}. It takes precedence over the system property
 * {@code attune.testkit.level}, and also applies to subclasses and nested classes.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Inherited
public @interface AttuneLevel {
    /** The newest level that this version of the testkit has. */
    int NEWEST = Integer.MAX_VALUE;

    /** The level that {@code attune cluster level} shows in production, or {@link #NEWEST}. */
    int value();
}
