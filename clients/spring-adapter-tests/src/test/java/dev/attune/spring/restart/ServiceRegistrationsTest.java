package dev.attune.spring.restart;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.springframework.cloud.client.DefaultServiceInstance;
import org.springframework.cloud.client.serviceregistry.Registration;
import org.springframework.cloud.client.serviceregistry.ServiceRegistry;
import org.springframework.context.support.GenericApplicationContext;

class ServiceRegistrationsTest {
    static class Entry extends DefaultServiceInstance implements Registration {
        Entry() {
            super("orders-1", "orders", "127.0.0.1", 8080, false, Map.of());
        }
    }

    static class Registry implements ServiceRegistry<Entry> {
        final List<Entry> removed = new ArrayList<>();

        @Override
        public void register(Entry entry) {}

        @Override
        public void deregister(Entry entry) {
            removed.add(entry);
        }

        @Override
        public void close() {}

        @Override
        public void setStatus(Entry entry, String status) {}

        @Override
        @SuppressWarnings("TypeParameterUnusedInFormals")
        public <T> T getStatus(Entry entry) {
            throw new UnsupportedOperationException();
        }
    }

    /** These have the shape of Eureka's types, whose library would configure itself in all other tests. */
    public enum Status {
        UP,
        DOWN
    }

    public interface HealthHandler {
        Status getStatus(Status current);
    }

    static class EurekaRegistry extends Registry {}

    public static class EurekaEntry extends Entry {
        private HealthHandler handler = current -> Status.UP;

        public Object getEurekaClient() {
            return this;
        }

        public HealthHandler getHealthCheckHandler() {
            return handler;
        }

        public void registerHealthCheck(HealthHandler replacement) {
            handler = replacement;
        }
    }

    @Test
    void eurekasHealthCheck_cannotRegisterTheApplicationAgain() {
        try (GenericApplicationContext context = new GenericApplicationContext()) {
            context.registerBean(EurekaRegistry.class, EurekaRegistry::new);
            context.registerBean(EurekaEntry.class, EurekaEntry::new);
            context.refresh();

            assertThat(ServiceRegistrations.deregister(context)).hasSeconds(95);

            assertThat(context.getBean(EurekaEntry.class)
                            .getHealthCheckHandler()
                            .getStatus(Status.UP))
                    .isEqualTo(Status.DOWN);
        }
    }

    @Test
    void drain_leavesTheRegistry_andWaitsOnlyIfTheApplicationIsRegistered() {
        try (GenericApplicationContext context = new GenericApplicationContext()) {
            context.registerBean(Registry.class, Registry::new);
            context.refresh();
            assertThat(ServiceRegistrations.deregister(context)).isZero();
            Entry entry = new Entry();
            context.getBeanFactory().registerSingleton("registration", entry);

            assertThat(ServiceRegistrations.deregister(context)).hasSeconds(40);

            assertThat(context.getBean(Registry.class).removed).containsExactly(entry);
        }
    }
}
