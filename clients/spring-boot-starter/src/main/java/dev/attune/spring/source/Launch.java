package dev.attune.spring.source;

/** Finds out how the application was launched. Call it on the thread that starts the application. */
final class Launch {
    private Launch() {}

    /** Returns whether Spring's test framework starts the application, as for a {@code @SpringBootTest} or a test slice. */
    static boolean isSpringTest() {
        return StackWalker.getInstance()
                .walk(frames -> frames.anyMatch(
                        each -> each.getClassName().startsWith("org.springframework.test.context.cache.")));
    }
}
