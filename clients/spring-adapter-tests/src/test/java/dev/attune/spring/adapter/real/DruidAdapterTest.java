package dev.attune.spring.adapter.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.alibaba.druid.pool.DruidDataSource;
import com.alibaba.druid.pool.GetConnectionTimeoutException;
import dev.attune.model.config.KeyStatus.Effect;
import java.sql.Connection;
import java.sql.Statement;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** A Druid pool with its own login keys, whose size comes from a key that several pools could share. */
@Timeout(120)
@Tag("full")
class DruidAdapterTest {
    private static final String PASSWORD = "db.main.password=second";

    /** Has a prefix of its own, like the pool class of Druid's starter. */
    @ConfigurationProperties("spring.datasource.druid")
    static class StarterPool extends DruidDataSource {
        private static final long serialVersionUID = 1;
    }

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    static class Application {
        @Bean
        @ConfigurationProperties("db.main")
        DruidDataSource pool(@Value("${db.maxActive}") int maxActive) {
            DruidDataSource pool = new StarterPool();
            pool.setMaxActive(maxActive);
            return pool;
        }
    }

    @Test
    void releases_resizeThePool_rotateItsPassword_andAreChecked() throws Exception {
        String base =
                """
                db.maxActive=1
                db.main.min-idle=1
                db.main.max-wait=10000
                db.main.url=jdbc:h2:mem:druid
                db.main.username=shop
                db.main.password=first""";
        try (RunningApplication app = new RunningApplication(Application.class, RunningApplication.Web.NONE, base)) {
            DruidDataSource pool = app.bean(DruidDataSource.class);
            try (Connection first = pool.getConnection();
                    Statement statement = first.createStatement()) {
                assertThatThrownBy(() -> pool.getConnection(50)).isInstanceOf(GetConnectionTimeoutException.class);
                assertThat(app.tryRelease("db.main.min-idle=5").orElseThrow()).contains("<= db.max-active");
                assertThat(app.tryRelease("db.main.initial-size=5").orElseThrow())
                        .contains("<= db.max-active");
                assertThat(app.tryRelease(PASSWORD).orElseThrow()).contains("cannot log in as shop");

                statement.execute("SET PASSWORD 'second'");
                app.releaseLive(PASSWORD, "db.maxActive=2", "db.main.max-wait=20000");
                try (Connection second = pool.getConnection()) {
                    assertThat(second.isValid(1)).isTrue();
                    assertThat(app.readReports())
                            .containsEntry("adapter_druid_active", "2")
                            .containsEntry("db.main.max-wait", "20000");
                }

                app.tryRelease(PASSWORD, "db.main.url=jdbc:h2:mem:other");
                app.awaitStatus("db.main.url", Effect.RESTART_REQUIRED);
            }
        }
    }

    @Test
    void busyPool_followsALowerSize() throws Exception {
        String base = "db.maxActive=12\ndb.main.url=jdbc:h2:mem:backlog";
        try (RunningApplication app = new RunningApplication(Application.class, RunningApplication.Web.NONE, base)) {
            Backlog.assertShrinks(
                    Backlog.borrowFrom(app.bean(DruidDataSource.class)),
                    12,
                    3,
                    () -> app.releaseLive("db.maxActive=3"));
        }
    }
}
