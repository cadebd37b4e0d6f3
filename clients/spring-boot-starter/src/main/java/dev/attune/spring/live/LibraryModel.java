package dev.attune.spring.live;

import dev.attune.spring.dryrun.CallModel;
import dev.attune.spring.dryrun.CodeSimulation;
import dev.attune.spring.dryrun.SpecialValue;
import java.lang.reflect.Field;
import java.time.Clock;
import java.time.ZoneId;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import org.jspecify.annotations.Nullable;
import org.springframework.scheduling.annotation.AsyncAnnotationBeanPostProcessor;
import org.springframework.scheduling.concurrent.ThreadPoolTaskExecutor;
import org.springframework.scheduling.config.ScheduledTaskRegistrar;
import org.springframework.scheduling.support.CronExpression;
import org.springframework.util.ReflectionUtils;

/**
 * Knows the requirements of common library calls whose code is too complex to interpret: clocks, thread pools and cron tasks. Each
 * result holds its settings, so a change is still unverified if startup code uses the result. Not thread-safe.
 */
final class LibraryModel implements CallModel {
    private final CodeSimulation simulation;
    private final SimulationScope scope;

    LibraryModel(CodeSimulation simulation, SimulationScope scope) {
        this.simulation = simulation;
        this.scope = scope;
    }

    @Override
    public @Nullable Object call(Class<?> owner, String method, List<Object> arguments) {
        if (owner == ScheduledTaskRegistrar.class
                && method.equals("addCronTask")
                && arguments.size() == 3
                && arguments.get(2) instanceof String cron) return addCronTask(arguments.get(1), cron);
        if (arguments.size() != 1) return null;
        Object only = arguments.get(0);
        if (owner == Clock.class && method.equals("system") && only instanceof ZoneId zone)
            return simulation.createStandIn(zone.getId(), Clock.class);
        if (owner == Executors.class && only instanceof Integer size && size > 0) {
            if (method.equals("newFixedThreadPool"))
                return simulation.createStandIn(size.toString(), ThreadPoolExecutor.class);
            if (method.equals("newScheduledThreadPool"))
                return simulation.createStandIn(size.toString(), ScheduledThreadPoolExecutor.class);
        }
        return CodeSimulation.typeOf(only) == ThreadPoolTaskExecutor.class && method.equals("initialize")
                ? initializeExecutor(only)
                : null;
    }

    private Object addCronTask(Object task, String cron) {
        try {
            if (!cron.equals(ScheduledTaskRegistrar.CRON_DISABLED)) CronExpression.parse(cron);
        } catch (IllegalArgumentException e) {
            throw CodeSimulation.createException(IllegalArgumentException.class, String.valueOf(e.getMessage()));
        }
        // An exception in a scheduled task does not stop the application, but the task may modify beans.
        simulation.forget(task);
        return SpecialValue.NULL;
    }

    private @Nullable Object initializeExecutor(Object executor) {
        if (!(read(executor, "corePoolSize") instanceof Integer core
                        && read(executor, "maxPoolSize") instanceof Integer max
                        && read(executor, "queueCapacity") instanceof Integer queue
                        && read(executor, "keepAliveSeconds") instanceof Integer keepAlive)
                || keepAlive <= 0
                || !read(executor, "prestartAllCoreThreads").equals(0)) return null;
        if (core < 0 || max < Math.max(1, core))
            throw CodeSimulation.createException(
                    IllegalArgumentException.class, "corePoolSize=" + core + ", maxPoolSize=" + max);
        // A full pool refuses the @Async calls of startup code, which are not simulated.
        if (scope.hasBean(AsyncAnnotationBeanPostProcessor.class)) {
            if (queue < Integer.MAX_VALUE) simulation.forget(List.of(max, queue), "the capacity for @Async calls");
            simulation.forget(read(executor, "taskDecorator"));
            simulation.forget(read(executor, "rejectedExecutionHandler"));
        }
        Object pool = simulation.createStandIn("pool", () -> List.of(executor), CallModel.NONE);
        simulation.setField(executor, findField("threadPoolExecutor"), pool);
        simulation.setField(executor, findField("executor"), pool);
        return SpecialValue.NULL;
    }

    private Object read(Object executor, String field) {
        return simulation.getField(executor, findField(field));
    }

    private static Field findField(String name) {
        return Objects.requireNonNull(ReflectionUtils.findField(ThreadPoolTaskExecutor.class, name));
    }
}
