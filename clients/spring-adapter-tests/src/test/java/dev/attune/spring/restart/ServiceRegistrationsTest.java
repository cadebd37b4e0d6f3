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
