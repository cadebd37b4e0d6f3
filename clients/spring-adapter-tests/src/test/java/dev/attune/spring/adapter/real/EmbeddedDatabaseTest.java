package dev.attune.spring.adapter.real;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import java.sql.Connection;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Configuration;

/** An in-memory database has a default user, and exists only while a connection is open. */
@Timeout(120)
@Tag("full")
class EmbeddedDatabaseTest {
    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    static class Application {}

    @Test
    void releases_keepTheDatabaseAndItsDefaultUser() throws Exception {
        try (RunningApplication app = new RunningApplication(
                Application.class, RunningApplication.Web.NONE, "spring.datasource.url=jdbc:h2:mem:embedded")) {
            HikariDataSource pool = app.bean(HikariDataSource.class);
            Connection physical;
            try (Connection borrowed = pool.getConnection()) {
                physical = borrowed.unwrap(Connection.class);
                RunningApplication.awaitTrue(() -> pool.getHikariPoolMXBean().getTotalConnections() == 10);
                assertThat(app.tryRelease("spring.datasource.password=wrong").orElseThrow())
                        .contains("cannot log in as sa ");
                app.releaseLive(
                        "spring.datasource.hikari.maximum-pool-size=1", "spring.datasource.hikari.max-lifetime=600000");
            }
            try (Connection kept = pool.getConnection()) {
                assertThat(kept.unwrap(Connection.class)).isSameAs(physical);
            }
        }
    }
}
