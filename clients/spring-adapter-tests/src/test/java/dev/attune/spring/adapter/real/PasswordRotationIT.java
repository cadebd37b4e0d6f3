package dev.attune.spring.adapter.real;

import static dev.attune.spring.adapter.real.RunningApplication.awaitTrue;
import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import dev.attune.harness.junit.Needs;
import dev.attune.harness.process.PostgresServer;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Configuration;

/** Rotates the credentials of a real PostgreSQL while more threads than connections run queries. */
@Needs("pg_lsclusters --no-header")
@Timeout(300)
class PasswordRotationIT {
    private static final int THREADS = 6;

    private final AtomicBoolean running = new AtomicBoolean(true);
    private final AtomicLong queries = new AtomicLong();
    private final List<SQLException> failures = new CopyOnWriteArrayList<>();

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    static class Application {}

    @Test
    void rotationUnderLoad_failsNoQuery() throws Exception {
        ExecutorService load = Executors.newFixedThreadPool(THREADS);
        try (PostgresServer database = new PostgresServer()) {
            database.query("create user blue password 'first'; create user green password 'third'");
            String properties = "spring.datasource.url=" + database.url()
                    + "\nspring.datasource.username=blue\nspring.datasource.password=first\nspring.datasource.hikari.maximum-pool-size=4";
            try (RunningApplication app =
                    new RunningApplication(Application.class, RunningApplication.Web.NONE, properties)) {
                HikariDataSource pool = app.bean(HikariDataSource.class);
                for (int i = 0; i < THREADS; i++) load.execute(() -> queryUntilStopped(pool));
                awaitTrue(() -> queries.get() > 50 && pool.getHikariPoolMXBean().getTotalConnections() == 4);

                assertThat(app.tryRelease("spring.datasource.password=second").orElseThrow())
                        .contains("cannot log in as blue")
                        .doesNotContain("second");
                assertThat(app.tryRelease("spring.datasource.hikari.connection-init-sql=SELEC 1")
                                .orElseThrow())
                        .contains("the database refuses");

                database.query("alter user blue password 'second'");
                String changedAt = database.query("select now()");
                app.releaseLive("spring.datasource.password=second");
                awaitOnlySessions(database, "usename = 'blue' and backend_start > '" + changedAt + "'");

                app.releaseLive("spring.datasource.username=green", "spring.datasource.password=third");
                awaitOnlySessions(database, "usename = 'green'");
                database.query("drop user blue");
                long before = queries.get();
                awaitTrue(() -> queries.get() > before + 50);

                running.set(false);
                load.shutdown();
                assertThat(load.awaitTermination(1, TimeUnit.MINUTES)).isTrue();
            }
        } finally {
            running.set(false);
            load.shutdown();
        }
        assertThat(failures).isEmpty();
    }

    private static void awaitOnlySessions(PostgresServer database, String condition) {
        String sql = "select bool_and(" + condition
                + ") and count(*) = 4 from pg_stat_activity where usename in ('blue', 'green')";
        awaitTrue(() -> database.query(sql).equals("t"));
    }

    private void queryUntilStopped(DataSource pool) {
        while (running.get()) {
            try (Connection connection = pool.getConnection();
                    Statement statement = connection.createStatement()) {
                statement.execute("select pg_sleep(0.01)");
                queries.incrementAndGet();
            } catch (SQLException e) {
                failures.add(e);
            }
        }
    }
}
