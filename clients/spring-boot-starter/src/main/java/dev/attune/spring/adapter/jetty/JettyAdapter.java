package dev.attune.spring.adapter.jetty;

import dev.attune.model.signal.Measurement;
import dev.attune.spring.adapter.PropertyChange;
import dev.attune.spring.adapter.UndoLog;
import dev.attune.spring.adapter.support.AdapterMetrics;
import dev.attune.spring.adapter.support.LibraryCalls;
import dev.attune.spring.adapter.support.NumericSetting;
import dev.attune.spring.adapter.support.SettingGroup;
import dev.attune.spring.adapter.support.SettingsAdapter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.SynchronousQueue;
import java.util.function.Consumer;
import org.eclipse.jetty.server.AbstractConnector;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.util.BlockingArrayQueue;
import org.eclipse.jetty.util.thread.QueuedThreadPool;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationContext;

/** Changes the threads and connection limits of the embedded Jetty. */
public final class JettyAdapter extends SettingsAdapter {
    /** The classes that limit connections, by version of Jetty, and their properties. */
    private static final Map<String, String> LIMIT_PROPERTIES =
            Map.of("ConnectionLimit", "MaxConnections", "NetworkConnectionLimit", "MaxNetworkConnectionCount");

    private final ApplicationContext context;
    private final Map<QueuedThreadPool, SurplusThreads> surpluses = new ConcurrentHashMap<>();

    public JettyAdapter(ApplicationContext context) {
        this.context = context;
    }

    @Override
    public String name() {
        return "jetty";
    }

    @Override
    protected SettingGroup findSettings() {
        Server server = findServer();
        if (server == null) return SettingGroup.of(List.of());
        List<NumericSetting> settings = new ArrayList<>();
        if (server.getConnectors().length == 1 && server.getConnectors()[0] instanceof AbstractConnector connector)
            settings.add(NumericSetting.ofDuration(
                    "server.jetty.connection-idle-timeout",
                    0,
                    30_000,
                    connector::getIdleTimeout,
                    connector::setIdleTimeout));
        // Jetty has a limit only if the key was set at startup.
        for (Object bean : server.getBeans(Object.class)) {
            String property = LIMIT_PROPERTIES.get(bean.getClass().getSimpleName());
            if (property != null) settings.add(createLimitSetting(bean, property));
        }
        if (!(server.getThreadPool() instanceof QueuedThreadPool pool)
                || context.getEnvironment().getProperty("spring.threads.virtual.enabled", Boolean.class, false))
            return SettingGroup.of(settings);
        settings.add(NumericSetting.ofDuration(
                "server.jetty.threads.idle-timeout",
                0,
                60_000,
                pool::getIdleTimeout,
                millis -> pool.setIdleTimeout(Math.toIntExact(millis))));
        // Acceptors and selectors lease threads permanently, and requests need one more.
        int threadsMin = pool.getThreadPoolBudget().getLeasedThreads() + 1;
        return SettingGroup.of(settings)
                .withRange(
                        NumericSetting.ofCount(
                                "server.jetty.threads.min", 0, 8, pool::getMinThreads, pool::setMinThreads),
                        NumericSetting.ofCount(
                                "server.jetty.threads.max",
                                threadsMin,
                                200,
                                pool::getMaxThreads,
                                findSurplus(pool)::setMax));
    }

    private SurplusThreads findSurplus(QueuedThreadPool pool) {
        return surpluses.computeIfAbsent(pool, SurplusThreads::new);
    }

    @Override
    public void apply(PropertyChange change, UndoLog undo) {
        super.apply(change, undo);
        Server server = findServer();
        if (server != null
                && server.getThreadPool() instanceof QueuedThreadPool pool
                && findSurplus(pool).keepsSurplus())
            change.reportUnknown(
                    "server.jetty.threads.max", "the queue is full, so surplus threads work on until it has room");
    }

    /** The value -1 means no limit. */
    private static NumericSetting createLimitSetting(Object limit, String property) {
        return NumericSetting.ofCount(
                "server.jetty.max-connections",
                -1,
                -1,
                () -> {
                    int maximum = (Integer) LibraryCalls.get(limit, "get" + property);
                    return maximum == Integer.MAX_VALUE ? -1 : maximum;
                },
                value -> LibraryCalls.call(limit, "set" + property, value < 0 ? Integer.MAX_VALUE : value));
    }

    @Override
    public void collectMetrics(Consumer<Measurement> sink) {
        Server server = findServer();
        if (server != null && server.getThreadPool() instanceof QueuedThreadPool pool)
            new AdapterMetrics(sink, name(), Map.of())
                    .reportGauge("active", findSurplus(pool).countWorking())
                    .reportGauge("waiting", pool.getQueueSize())
                    .reportQueueCapacity(readQueueCapacity(pool))
                    .reportGauge("max", pool.getMaxThreads());
    }

    private static int readQueueCapacity(QueuedThreadPool pool) {
        Object jobs = LibraryCalls.readField(pool, "_jobs");
        if (jobs instanceof BlockingArrayQueue<?> queue) return queue.getMaxCapacity();
        return jobs instanceof SynchronousQueue ? 0 : Integer.MAX_VALUE;
    }

    private @Nullable Server findServer() {
        return LibraryCalls.readWebServer(context, "getServer").orElse(null) instanceof Server server
                        && server.isStarted()
                ? server
                : null;
    }
}
