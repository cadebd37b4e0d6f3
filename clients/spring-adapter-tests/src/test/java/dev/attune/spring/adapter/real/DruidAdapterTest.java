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
import org.springframework.jdbc.datasource.SimpleDriverDataSource;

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
        String base = """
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

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    static class BootApplication {}

    private static RunningApplication startWithType(Class<?> type) throws Exception {
        String base = """
                spring.datasource.type=%s
                spring.datasource.url=jdbc:h2:mem:%s
                spring.datasource.username=shop
                spring.datasource.password=first""".formatted(type.getName(), type.getSimpleName());
        return new RunningApplication(BootApplication.class, RunningApplication.Web.NONE, base);
    }

    @Test
    void poolThatSpringBootBuilds_hasItsLoginTested() throws Exception {
        try (RunningApplication app = startWithType(DruidDataSource.class);
                Connection first = app.bean(DruidDataSource.class).getConnection();
                Statement statement = first.createStatement()) {
            String password = "spring.datasource.password=second";
            assertThat(app.tryRelease(password).orElseThrow()).contains("cannot log in as shop");

            statement.execute("SET PASSWORD 'second'");
            app.releaseLive(password);
            assertThat(app.bean(DruidDataSource.class).getPassword()).isEqualTo("second");

            assertThat(app.forecast("spring.datasource.password=third", "spring.datasource.password"))
                    .matches(key -> !key.warning() && key.detail().endsWith("does not log in to the database"));
            assertThat(app.dryRun(password, "spring.datasource.max-active=3")).contains("max-active not_read");
        }
    }

    @Test
    void poolWithoutAnAdapter_saysThatItsLoginWasNotTested() throws Exception {
        try (RunningApplication app = startWithType(SimpleDriverDataSource.class)) {
            String key = "spring.datasource.password";
            assertThat(app.forecast(key + "=wrong", key))
                    .matches(each -> !each.warning() && each.detail().endsWith("the login was not tested"));

            assertThat(app.tryRelease(key + "=wrong", "spring.datasource.name=main"))
                    .isEmpty();
            assertThat(app.awaitStatus(key, Effect.RESTART_REQUIRED)).endsWith("the login was not tested");
            assertThat(app.awaitStatus("spring.datasource.name", Effect.RESTART_REQUIRED))
                    .doesNotContain("login");
        }
    }

    @Test
    void idleConnections_aboveALowerSize_areClosed() throws Exception {
        String base = "db.maxActive=8\ndb.main.url=jdbc:h2:mem:idle";
        try (RunningApplication app = new RunningApplication(Application.class, RunningApplication.Web.NONE, base)) {
            DruidDataSource pool = app.bean(DruidDataSource.class);
            pool.fill();
            app.releaseLive("db.maxActive=2");
            assertThat(pool.getPoolingCount()).isLessThanOrEqualTo(2);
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
