package dev.attune.testkit;

import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/** Has no effect, and can be removed from a test class: a {@link TestServer} always behaves like a real cluster. */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Inherited
public @interface AttuneLevel {
    /** The behavior of every server. */
    int NEWEST = Integer.MAX_VALUE;

    /** Either {@link #NEWEST} or 6. Any other number fails the test. */
    int value();
}
