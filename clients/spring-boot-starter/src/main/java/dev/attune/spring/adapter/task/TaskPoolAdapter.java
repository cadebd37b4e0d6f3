package dev.attune.spring.adapter.task;

import dev.attune.model.signal.Measurement;
import dev.attune.spring.adapter.PropertyChange;
import dev.attune.spring.adapter.UndoLog;
import dev.attune.spring.adapter.support.AdapterMetrics;
import dev.attune.spring.adapter.support.LibraryCalls;
import dev.attune.spring.adapter.support.NumericSetting;
import dev.attune.spring.adapter.support.SettingGroup;
import dev.attune.spring.adapter.support.SettingsAdapter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.scheduling.concurrent.ThreadPoolTaskExecutor;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;

/** Resizes the task executor and the task scheduler that Spring Boot auto-configures. */
public final class TaskPoolAdapter extends SettingsAdapter {
    private static final String EXECUTION = "spring.task.execution";
    private static final String SCHEDULING = "spring.task.scheduling";
    private static final String EXECUTOR_BEAN = "applicationTaskExecutor";
    private static final String SCHEDULER_BEAN = "taskScheduler";

    private final ConfigurableListableBeanFactory factory;
    private final @Nullable ThreadPoolTaskExecutor executor;
    private final @Nullable ThreadPoolTaskScheduler scheduler;
    private final Map<ThreadPoolExecutor, PoolResizer> resizers = new ConcurrentHashMap<>();

    /** Creates a lazy executor too. It starts no thread yet, and later it would be built from the startup values. */
    public TaskPoolAdapter(ConfigurableListableBeanFactory factory) {
        this.factory = factory;
        this.executor = LibraryCalls.findAutoConfigured(factory, EXECUTOR_BEAN, ThreadPoolTaskExecutor.class)
                .orElse(null);
        this.scheduler = LibraryCalls.findAutoConfigured(factory, SCHEDULER_BEAN, ThreadPoolTaskScheduler.class)
                .orElse(null);
    }

    @Override
    public String name() {
        return "task-pools";
    }

    @Override
    protected SettingGroup findSettings() {
        List<NumericSetting> settings = new ArrayList<>();
        if (scheduler != null)
            settings.add(NumericSetting.ofCount(
                    SCHEDULING + ".pool.size",
                    1,
                    1,
                    scheduler.getScheduledThreadPoolExecutor()::getCorePoolSize,
                    resizeWith(scheduler.getScheduledThreadPoolExecutor(), scheduler::setPoolSize)));
        ThreadPoolTaskExecutor bean = executor;
        if (bean == null) return SettingGroup.of(settings);
        ThreadPoolExecutor pool = bean.getThreadPoolExecutor();
        settings.add(NumericSetting.ofDuration(
                EXECUTION + ".pool.keep-alive",
                pool.allowsCoreThreadTimeOut() ? 1000 : 0,
                60_000,
                () -> pool.getKeepAliveTime(TimeUnit.MILLISECONDS),
                millis -> pool.setKeepAliveTime(millis, TimeUnit.MILLISECONDS)));
        return SettingGroup.of(settings)
                .withRange(
                        NumericSetting.ofCount(
                                EXECUTION + ".pool.core-size",
                                0,
                                8,
                                pool::getCorePoolSize,
                                resizeWith(pool, bean::setCorePoolSize)),
                        NumericSetting.ofCount(
                                EXECUTION + ".pool.max-size",
                                1,
                                Integer.MAX_VALUE,
                                findResizer(pool)::maxSize,
                                resizeWith(pool, bean::setMaxPoolSize)));
    }

    private Consumer<Integer> resizeWith(ThreadPoolExecutor pool, Consumer<Integer> setter) {
        return size -> findResizer(pool).resize(() -> setter.accept(size));
    }

    private PoolResizer findResizer(ThreadPoolExecutor pool) {
        return resizers.computeIfAbsent(pool, PoolResizer::new);
    }

    @Override
    public void apply(PropertyChange change, UndoLog undo) {
        super.apply(change, undo);
        if (executor != null && findResizer(executor.getThreadPoolExecutor()).keepsSurplus())
            change.reportUnknown(
                    EXECUTION + ".pool.core-size",
                    "the queue is full, so surplus threads end only when they are idle; lower max-size to end them sooner");
    }

    @Override
    public void forecast(PropertyChange change) {
        reportOtherPools(change, EXECUTION, EXECUTOR_BEAN, ThreadPoolTaskExecutor.class);
        reportOtherPools(change, SCHEDULING, SCHEDULER_BEAN, ThreadPoolTaskScheduler.class);
    }

    /** Spring Boot's builders pass the startup values to the application's own pools, whose code can override them. */
    private void reportOtherPools(PropertyChange change, String prefix, String own, Class<?> type) {
        for (String name : factory.getBeanNamesForType(type, false, false))
            if (!name.equals(own)
                    && Arrays.stream(factory.getDependenciesForBean(name)).anyMatch(this::isBootBuilder))
                change.requireRestart(prefix, own + " has the value, but " + name + " was built from the old one");
    }

    private boolean isBootBuilder(String bean) {
        Object singleton = factory.getSingleton(bean);
        return singleton != null && singleton.getClass().getName().startsWith("org.springframework.boot.task.");
    }

    /** Spring has a getter only since 5.3.21. */
    private static int readQueueCapacity(ThreadPoolTaskExecutor bean) {
        return LibraryCalls.readField(bean, "queueCapacity") instanceof Integer capacity
                ? Math.max(0, capacity)
                : Integer.MAX_VALUE;
    }

    @Override
    public void collectMetrics(Consumer<Measurement> sink) {
        if (executor != null) {
            ThreadPoolExecutor pool = executor.getThreadPoolExecutor();
            new AdapterMetrics(sink, "executor", Map.of())
                    .reportGauge("active", pool.getActiveCount())
                    .reportGauge("waiting", pool.getQueue().size())
                    .reportQueueCapacity(readQueueCapacity(executor))
                    .reportGauge("core", pool.getCorePoolSize())
                    .reportGauge("max", findResizer(pool).maxSize())
                    .reportCounter("completed", (double) pool.getCompletedTaskCount());
        }
        if (scheduler != null) {
            ThreadPoolExecutor pool = scheduler.getScheduledThreadPoolExecutor();
            new AdapterMetrics(sink, "scheduler", Map.of())
                    .reportGauge("active", pool.getActiveCount())
                    .reportGauge("core", pool.getCorePoolSize());
        }
    }
}
