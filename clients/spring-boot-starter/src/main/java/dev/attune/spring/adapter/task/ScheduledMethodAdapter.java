package dev.attune.spring.adapter.task;

import dev.attune.spring.adapter.ComponentAdapter;
import dev.attune.spring.adapter.PropertyChange;
import dev.attune.spring.adapter.UndoLog;
import dev.attune.spring.adapter.support.LibraryCalls;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.beans.BeanWrapperImpl;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.config.EmbeddedValueResolver;
import org.springframework.boot.context.event.ApplicationStartedEvent;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.context.ApplicationListener;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.ScheduledAnnotationBeanPostProcessor;
import org.springframework.scheduling.config.ScheduledTask;
import org.springframework.scheduling.config.ScheduledTaskRegistrar;
import org.springframework.scheduling.config.Task;
import org.springframework.scheduling.config.TaskExecutionOutcome;
import org.springframework.util.ClassUtils;

/**
 * Reschedules the {@code @Scheduled} methods whose cron, zone, rate or delay has a placeholder with a changed key.
 * Spring's own post-processor parses and registers the new tasks.
 */
public final class ScheduledMethodAdapter implements ComponentAdapter, ApplicationListener<ApplicationStartedEvent> {

    private static final long RETRY_MILLIS = 50;

    private final ConfigurableListableBeanFactory factory;
    // Null without @EnableScheduling.
    private final @Nullable ScheduledAnnotationBeanPostProcessor processor;
    private final Map<Class<?>, Map<Method, Set<Scheduled>>> annotated = new ConcurrentHashMap<>();
    // Guarded by this. The methods that wait for the application to start, or for their run in progress to end.
    private final Set<ScheduledMethod> deferred = new HashSet<>();
    private boolean started;

    public ScheduledMethodAdapter(ConfigurableListableBeanFactory factory) {
        this.factory = factory;
        this.processor =
                factory.getBeansOfType(ScheduledAnnotationBeanPostProcessor.class, false, false).values().stream()
                        .findFirst()
                        .orElse(null);
    }

    @Override
    public String name() {
        return "scheduled";
    }

    @Override
    public synchronized void onApplicationEvent(ApplicationStartedEvent event) {
        if (!factory.equals(event.getApplicationContext().getBeanFactory())) return;
        started = true;
        List.copyOf(deferred).forEach(method -> resume(method, false));
    }

    private synchronized void resume(ScheduledMethod method, boolean justRan) {
        deferred.remove(method);
        reschedule(method, justRan);
    }

    @Override
    public boolean handles(ConfigurationPropertyName key) {
        return findMethods().stream().anyMatch(method -> method.keys().contains(key));
    }

    @Override
    public boolean validatesDryRuns() {
        return true;
    }

    @Override
    public void validate(PropertyChange change) {
        ScheduledAnnotationBeanPostProcessor parser = createParser();
        for (ScheduledMethod method : findChanged(change)) {
            try {
                if (!isUnsafe(change, method)) method.scheduleIn(parser);
            } catch (RuntimeException e) {
                throw new IllegalArgumentException(method.keys() + ": " + e.getMessage());
            }
        }
    }

    private boolean isUnsafe(PropertyChange change, ScheduledMethod method) {
        return change.isDryRun()
                && method.listTexts().stream()
                        .anyMatch(text -> String.valueOf(factory.resolveEmbeddedValue(text))
                                .contains("#{"));
    }

    private ScheduledAnnotationBeanPostProcessor createParser() {
        ScheduledTaskRegistrar registrar = new ScheduledTaskRegistrar();
        registrar.setTaskScheduler(createCheckingScheduler());
        ScheduledAnnotationBeanPostProcessor parser = new ScheduledAnnotationBeanPostProcessor(registrar);
        parser.setEmbeddedValueResolver(new EmbeddedValueResolver(factory));
        return parser;
    }

    /** Returns a scheduler that runs nothing. It rejects the periods that a real scheduler rejects. */
    private static TaskScheduler createCheckingScheduler() {
        return (TaskScheduler) Proxy.newProxyInstance(
                TaskScheduler.class.getClassLoader(),
                new Class<?>[] {TaskScheduler.class},
                (proxy, method, arguments) -> {
                    if (method.isDefault() && arguments == null) return InvocationHandler.invokeDefault(proxy, method);
                    Object period = arguments == null ? null : arguments[arguments.length - 1];
                    if ((period instanceof Duration duration && duration.compareTo(Duration.ZERO) <= 0)
                            || (period instanceof Long millis && millis <= 0))
                        throw new IllegalArgumentException(period + " (expected: a period > 0)");
                    return null;
                });
    }

    @Override
    public void forecast(PropertyChange change) {
        for (ScheduledMethod method : findChanged(change))
            for (ConfigurationPropertyName key : method.keys()) {
                if (isUnsafe(change, method))
                    change.reportUnchecked(key.toString(), "a dry run evaluates no expression");
                if (!method.canReschedule())
                    change.requireRestart(key.toString(), method.taskName() + " is not a periodic void method");
            }
    }

    @Override
    public void apply(PropertyChange change, UndoLog undo) {
        for (ScheduledMethod method : findChanged(change)) {
            if (!method.canReschedule()) continue;
            undo.add(() -> reschedule(method, false));
            reschedule(method, false);
        }
    }

    private synchronized void reschedule(ScheduledMethod method, boolean justRan) {
        if (deferred.contains(method)) return;
        // Spring starts the tasks when the context is refreshed, and cannot cancel them before.
        if (!started) {
            deferred.add(method);
            return;
        }

        Map<Object, Set<ScheduledTask>> tasksByBean = findTasks();
        Duration sinceLastRun;
        synchronized (tasksByBean) {
            Set<ScheduledTask> tasks = tasksByBean.get(method.bean());
            // The bean was destroyed meanwhile.
            if (tasks == null) return;
            for (ScheduledTask task : tasks) if (method.isRunBy(task)) task.cancel(false);
            // With several scheduler threads, the first new run could overlap a run in progress.
            if (tasks.stream().filter(method::isRunBy).anyMatch(ScheduledMethodAdapter::isRunning)) {
                deferred.add(method);
                CompletableFuture.delayedExecutor(RETRY_MILLIS, TimeUnit.MILLISECONDS)
                        .execute(() -> resume(method, true));
                return;
            }
            sinceLastRun = tasks.stream()
                    .filter(method::isRunBy)
                    .flatMap(task -> ScheduledMethod.findTimeSinceLastRun(task).stream())
                    .min(Duration::compareTo)
                    .orElse(Duration.ZERO);
            tasks.removeIf(method::isRunBy);
        }
        method.continueIn(
                Objects.requireNonNull(processor), this::createParser, justRan ? Duration.ZERO : sinceLastRun);
    }

    /** Returns false before Spring Framework 6.2, which does not track runs. */
    private static boolean isRunning(ScheduledTask task) {
        return ClassUtils.hasMethod(Task.class, "getLastExecutionOutcome")
                && task.getTask().getLastExecutionOutcome().status() == TaskExecutionOutcome.Status.STARTED;
    }

    @Override
    public Map<String, String> currentValues() {
        Map<String, String> values = new TreeMap<>();
        Map<Object, Set<ScheduledTask>> tasksByBean = findTasks();
        for (ScheduledMethod method : findMethods()) {
            String schedule;
            synchronized (tasksByBean) {
                schedule = tasksByBean.getOrDefault(method.bean(), Set.of()).stream()
                        .filter(method::isRunBy)
                        .map(ScheduledMethodAdapter::describe)
                        .collect(Collectors.joining(", "));
            }
            method.keys().forEach(key -> values.put(key.toString(), schedule));
        }
        return values;
    }

    private static String describe(ScheduledTask task) {
        BeanWrapperImpl properties = new BeanWrapperImpl(task.getTask());
        return Stream.of("expression", "intervalDuration", "interval")
                .filter(properties::isReadableProperty)
                .map(property -> String.valueOf(properties.getPropertyValue(property)))
                .findFirst()
                .orElse("once");
    }

    private List<ScheduledMethod> findChanged(PropertyChange change) {
        return findMethods().stream()
                .filter(method -> !Collections.disjoint(method.keys(), change.changedKeys()))
                .toList();
    }

    private List<ScheduledMethod> findMethods() {
        Map<Object, Set<ScheduledTask>> tasksByBean = findTasks();
        List<Object> beans;
        synchronized (tasksByBean) {
            beans = new ArrayList<>(tasksByBean.keySet());
        }
        return beans.stream()
                .flatMap(bean -> ScheduledMethod.of(
                        bean,
                        annotated.computeIfAbsent(
                                AopProxyUtils.ultimateTargetClass(bean), ScheduledMethod::findAnnotated))
                        .stream())
                .toList();
    }

    /** Returns Spring's own map, which is also its lock. No public method maps tasks to their beans. */
    @SuppressWarnings("unchecked")
    private Map<Object, Set<ScheduledTask>> findTasks() {

        return processor == null
                ? new HashMap<>()
                : (Map<Object, Set<ScheduledTask>>)
                        Objects.requireNonNull(LibraryCalls.readField(processor, "scheduledTasks"));
    }
}
