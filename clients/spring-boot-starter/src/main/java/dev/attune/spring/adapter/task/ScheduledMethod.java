package dev.attune.spring.adapter.task;

import dev.attune.spring.adapter.support.LibraryCalls;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.core.MethodIntrospector;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.AnnotationUtils;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.ScheduledAnnotationBeanPostProcessor;
import org.springframework.scheduling.annotation.Schedules;
import org.springframework.scheduling.config.IntervalTask;
import org.springframework.scheduling.config.ScheduledTask;
import org.springframework.util.ReflectionUtils;

/** A {@code @Scheduled} method of one bean, and the keys that its placeholders name. Immutable. */
final class ScheduledMethod {
    private static final Pattern PLACEHOLDER = Pattern.compile("\\$\\{([^${}:]+)");

    private final Object bean;
    private final Method method;
    private final Set<Scheduled> schedules;
    private final Set<ConfigurationPropertyName> keys = new HashSet<>();

    private ScheduledMethod(Object bean, Method method, Set<Scheduled> schedules) {
        this.bean = bean;
        this.method = method;
        this.schedules = schedules;
        for (Scheduled schedule : schedules)
            PLACEHOLDER
                    .matcher(String.join(
                            " ",
                            schedule.cron(),
                            schedule.zone(),
                            schedule.fixedRateString(),
                            schedule.fixedDelayString()))
                    .results()
                    .forEach(match -> keys.add(ConfigurationPropertyName.adapt(match.group(1), '.')));
    }

    /** Returns the {@code @Scheduled} methods of a class. */
    static Map<Method, Set<Scheduled>> findAnnotated(Class<?> type) {
        return MethodIntrospector.selectMethods(type, (MethodIntrospector.MetadataLookup<Set<Scheduled>>) method -> {
            Set<Scheduled> found =
                    AnnotatedElementUtils.getMergedRepeatableAnnotations(method, Scheduled.class, Schedules.class);
            return found.isEmpty() ? null : found;
        });
    }

    static List<ScheduledMethod> of(Object bean, Map<Method, Set<Scheduled>> annotated) {
        return annotated.entrySet().stream()
                .map(entry -> new ScheduledMethod(bean, entry.getKey(), entry.getValue()))
                .toList();
    }

    Object bean() {
        return bean;
    }

    Set<ConfigurationPropertyName> keys() {
        return keys;
    }

    /** Returns the attributes in which Spring resolves placeholders and expressions. */
    List<String> listTexts() {
        return schedules.stream()
                .flatMap(schedule -> AnnotationUtils.getAnnotationAttributes(schedule).values().stream())
                .map(String::valueOf)
                .toList();
    }

    /** Returns false for reactive methods, whose tasks have no name, and for one-time tasks, which would run again. */
    boolean canReschedule() {
        return method.getReturnType() == void.class && schedules.stream().allMatch(ScheduledMethod::isPeriodic);
    }

    private static boolean isPeriodic(Scheduled schedule) {
        return schedule.fixedRate() >= 0
                || schedule.fixedDelay() >= 0
                || !(schedule.cron() + schedule.fixedRateString() + schedule.fixedDelayString()).isEmpty();
    }

    /** Lets Spring parse the annotations with the current values and register the tasks in {@code processor}. */
    void scheduleIn(ScheduledAnnotationBeanPostProcessor processor) {
        schedules.forEach(schedule -> register(processor, schedule));
    }

    /**
     * Registers the tasks so that a rate or delay continues from the last run, instead of running at once.
     *
     * @param sinceLastRun the time that counts toward the new period
     */
    void continueIn(
            ScheduledAnnotationBeanPostProcessor processor,
            Supplier<ScheduledAnnotationBeanPostProcessor> parsers,
            Duration sinceLastRun) {
        for (Scheduled schedule : schedules) {
            ScheduledAnnotationBeanPostProcessor parser = parsers.get();
            register(parser, schedule);
            Optional<Duration> period = parser.getScheduledTasks().stream()
                    .flatMap(task -> findPeriod(task).stream())
                    .findFirst();
            register(
                    processor,
                    period.map(each -> withInitialDelay(schedule, each.minus(sinceLastRun)))
                            .orElse(schedule));
        }
    }

    /** Returns the time since a task with a rate or delay last ran. */
    static Optional<Duration> findTimeSinceLastRun(ScheduledTask task) {
        if (!(LibraryCalls.readField(task, "future") instanceof ScheduledFuture<?> next)) return Optional.empty();
        return findPeriod(task).map(period -> period.minusMillis(next.getDelay(TimeUnit.MILLISECONDS)));
    }

    /** Spring Framework 5 stores the period in milliseconds. */
    private static Optional<Duration> findPeriod(ScheduledTask task) {
        if (!(task.getTask() instanceof IntervalTask periodic)) return Optional.empty();
        Object period = LibraryCalls.readField(periodic, "interval");
        return Optional.ofNullable(period instanceof Long millis ? Duration.ofMillis(millis) : (Duration) period);
    }

    private Scheduled withInitialDelay(Scheduled schedule, Duration delay) {
        Map<String, Object> attributes = new HashMap<>(AnnotationUtils.getAnnotationAttributes(schedule));
        attributes.put("initialDelay", -1L);
        attributes.put("initialDelayString", (delay.isNegative() ? Duration.ZERO : delay).toString());
        return AnnotationUtils.synthesizeAnnotation(attributes, Scheduled.class, method);
    }

    private void register(ScheduledAnnotationBeanPostProcessor processor, Scheduled schedule) {
        Method process = Objects.requireNonNull(ReflectionUtils.findMethod(
                ScheduledAnnotationBeanPostProcessor.class,
                "processScheduled",
                Scheduled.class,
                Method.class,
                Object.class));
        ReflectionUtils.makeAccessible(process);
        ReflectionUtils.invokeMethod(process, processor, schedule, method, bean);
    }

    @Override
    @SuppressWarnings("ReferenceEquality")
    public boolean equals(Object other) {
        return other instanceof ScheduledMethod that && bean == that.bean && method.equals(that.method);
    }

    @Override
    public int hashCode() {
        return method.hashCode();
    }

    /** Returns the class and the name of the method. */
    String taskName() {
        return method.getDeclaringClass().getName() + "." + method.getName();
    }

    /** Returns whether a task of this method's bean runs this method. */
    boolean isRunBy(ScheduledTask task) {
        // For a JDK proxy, Spring names the interface instead of the class.
        return task.getTask().getRunnable().toString().endsWith("." + method.getName());
    }
}
