package dev.attune.testkit.spring;

import dev.attune.testkit.AttuneExtension;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.test.annotation.DirtiesContext;

/**
 * Starts an in-process Attune server for a {@code @SpringBootTest} or a Spring Boot test slice. {@link #files} are
 * published before the application starts. To publish more, declare a test parameter of type {@code TestServer}.
 *
 * <p>The application finds the server through the system properties {@code attune.endpoints}, {@code attune.token} and
 * {@code attune.environment}, which are set while the class runs. Two such classes must therefore not run concurrently
 * in one process. The application context is not shared with other classes.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Inherited
@ExtendWith({AttuneExtension.class, AttuneTestExtension.class})
@DirtiesContext
public @interface AttuneTest {
    /** The environment that the files are published to and that the application reads. */
    String environment() default "test";

    /** The files to publish before the application starts. */
    AttuneFile[] files() default {};
}
