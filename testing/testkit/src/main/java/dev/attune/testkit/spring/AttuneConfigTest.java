package dev.attune.testkit.spring;

import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Import;
import org.springframework.core.annotation.AliasFor;

/**
 * A test slice that checks whether the configuration binds, passes validation and is updated by new releases. It starts
 * only the application's {@code @ConfigurationProperties} classes, and no web server. It uses the server of
 * {@link AttuneTest}, with the same restrictions.
 *
 * <p>The classes are found if the application has {@code @ConfigurationPropertiesScan}. Otherwise name a class in
 * {@link #classes} that has {@code @EnableConfigurationProperties} or {@code @Import} for them.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Inherited
@SpringBootTest(webEnvironment = SpringBootTest.WebEnvironment.NONE)
@ImportAutoConfiguration
@Import(ValidationSelector.class)
@AttuneTest
public @interface AttuneConfigTest {
    /** The environment that the files are published to and that the application reads. */
    @AliasFor(annotation = AttuneTest.class)
    String environment() default "test";

    /** The files to publish before the application starts. */
    @AliasFor(annotation = AttuneTest.class)
    AttuneFile[] files() default {};

    /** Properties of the application as {@code key=value}, for example {@code spring.config.import=attune:}. */
    @AliasFor(annotation = SpringBootTest.class)
    String[] properties() default {};

    /** The classes to start instead of the {@code @SpringBootApplication} class in the test's package or above. */
    @AliasFor(annotation = SpringBootTest.class)
    Class<?>[] classes() default {};
}
