package dev.attune.spring.adapter.hikari;

import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

@Timeout(120)
final class ConnectionEvictorTest {
    @Test
    void connectionThatIsStillLoggingIn_isRetiredToo() throws Exception {
        CompletableFuture<Connection> first = new CompletableFuture<>();
        CompletableFuture<Boolean> loggedIn = new CompletableFuture<>();
        HikariConfig config = new HikariConfig();
        config.setMaximumPoolSize(1);
        config.setInitializationFailTimeout(-1);
        config.setDataSource(new DriverManagerDataSource("jdbc:h2:mem:evictor") {
            @Override
            public Connection getConnection() throws SQLException {
                Connection connection = super.getConnection();
                if (first.complete(connection)) loggedIn.join();
                return connection;
            }
        });
        try (HikariDataSource pool = new HikariDataSource(config)) {
            Connection slow = first.get();
            ConnectionEvictor.evictAll(pool.getHikariPoolMXBean());
            loggedIn.complete(true);
            await().atMost(Duration.ofSeconds(30)).until(slow::isClosed);
        }
    }
}
