package dev.attune.spring.source;

import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.springframework.boot.SpringApplication;
import org.springframework.core.SpringProperties;
import org.springframework.util.ClassUtils;

/** Finds out how the application was launched. Call it on the thread that starts the application. */
final class Launch {
    private static final Pattern TRAINING_OPTION =
            Pattern.compile("-XX:(ArchiveClassesAtExit=|DumpLoadedClassList=|AOTCacheOutput=|AOTMode=record).*");

    private Launch() {}

    /** Returns whether Spring's test framework starts the application, as for a {@code @SpringBootTest} or a test slice. */
    static boolean isSpringTest() {
        return StackWalker.getInstance()
                .walk(frames -> frames.anyMatch(
                        each -> each.getClassName().startsWith("org.springframework.test.context.cache.")));
    }

    /** Returns whether a debugger has launched this process. */
    static boolean isDebugged() {
        return hasJvmArgument(Launch::startsWithDebugger);
    }

    /** Returns whether this run records a CDS archive or an AOT cache. It is part of an image build, so it must leave no secret on the disk. */
    static boolean isTraining() {
        return "onRefresh".equalsIgnoreCase(SpringProperties.getProperty("spring.context.exit"))
                || hasJvmArgument(TRAINING_OPTION.asMatchPredicate());
    }

    private static boolean hasJvmArgument(Predicate<String> wanted) {
        return ClassUtils.isPresent("java.lang.management.ManagementFactory", null)
                && ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
                        .anyMatch(wanted);
    }

    /** A port that only waits for a debugger does not count, because production instances may have one. */
    static boolean startsWithDebugger(String jvmArgument) {
        if (!jvmArgument.startsWith("-agentlib:jdwp=") && !jvmArgument.startsWith("-Xrunjdwp:")) return false;
        List<String> options = List.of(jvmArgument.split("^-agentlib:jdwp=|^-Xrunjdwp:|,", -1));
        return !options.containsAll(List.of("server=y", "suspend=n"));
    }

    /** Returns the {@code Implementation-Version} of the main class's jar, which Spring Boot 3.4 and later read themselves. */
    static Optional<String> findJarVersion() {
        return StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE)
                .walk(frames -> frames.filter(each -> each.getMethodName().equals("main"))
                        .findFirst())
                .map(StackWalker.StackFrame::getDeclaringClass)
                // The main class of a WAR file's process is the servlet container.
                .filter(main -> Objects.equals(main.getClassLoader(), SpringApplication.class.getClassLoader()))
                .map(main -> main.getPackage().getImplementationVersion());
    }
}
