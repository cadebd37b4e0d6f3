package dev.attune.spring.adapter.real;

import static org.assertj.core.api.Assertions.assertThat;

import com.alibaba.druid.pool.DruidDataSource;
import com.baomidou.dynamic.datasource.DynamicRoutingDataSource;
import com.baomidou.dynamic.datasource.ds.ItemDataSource;
import com.baomidou.dynamic.datasource.provider.DynamicDataSourceProvider;
import com.baomidou.dynamic.datasource.spring.boot.autoconfigure.DynamicDataSourceAssistConfiguration;
import com.baomidou.dynamic.datasource.spring.boot.autoconfigure.DynamicDataSourceCreatorAutoConfiguration;
import com.baomidou.dynamic.datasource.spring.boot.autoconfigure.DynamicDataSourceProperties;
import com.zaxxer.hikari.HikariDataSource;
import dev.attune.model.config.KeyStatus.Effect;
import java.sql.Connection;
import java.sql.Statement;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.core.env.Environment;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;

@Tag("full")
final class RoutingAdapterTest {
    private static final String DYNAMIC = "spring.datasource.dynamic.";

    static class Router extends AbstractRoutingDataSource {
        @Override
        protected Object determineCurrentLookupKey() {
            return "main";
        }
    }

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    static class OwnRouting {
        @Bean
        Router dataSource(Environment environment) {
            Map<Object, Object> pools = new HashMap<>();
            for (String name : List.of("main", "replica"))
                pools.put(
                        name,
                        Binder.get(environment)
                                .bind("db." + name, HikariDataSource.class)
                                .get());
            Router router = new Router();
            router.setTargetDataSources(pools);
            return router;
        }
    }

    @Test
    void poolsOfARoutingDataSource_areResized_andTheirLoginsAreTested() throws Exception {
        String base = """
                db.main.jdbc-url=jdbc:h2:mem:routed
                db.main.username=shop
                db.main.password=first
                db.main.maximum-pool-size=12
                db.replica.jdbc-url=jdbc:h2:mem:routed
                db.replica.maximum-pool-size=12""";
        try (RunningApplication app = new RunningApplication(OwnRouting.class, RunningApplication.Web.NONE, base)) {
            Map<Object, DataSource> pools = app.bean(Router.class).getResolvedDataSources();
            try (HikariDataSource main = (HikariDataSource) Objects.requireNonNull(pools.get("main"));
                    HikariDataSource replica = (HikariDataSource) Objects.requireNonNull(pools.get("replica"))) {
                Backlog.assertShrinks(
                        Backlog.borrowFrom(main), 12, 3, () -> app.releaseLive("db.main.maximum-pool-size=3"));
                assertThat(replica.getMaximumPoolSize()).isEqualTo(12);

                app.releaseAndFail("db.main.maximum-pool-size=5");
                assertThat(main.getMaximumPoolSize()).isEqualTo(3);
                assertThat(app.tryRelease("db.main.maximum-pool-size=0")).isEmpty();
                assertThat(app.awaitStatus("db.main.maximum-pool-size", Effect.UNKNOWN))
                        .contains("invalid");

                assertThat(app.dryRun("db.main.password=wrong"))
                        .contains("accepted")
                        .doesNotContain("!");
                assertThat(app.tryRelease("db.main.password=wrong")).isEmpty();
                assertThat(app.awaitStatus("db.main.password", Effect.UNKNOWN)).contains("login fails");
                try (Connection connection = main.getConnection();
                        Statement statement = connection.createStatement()) {
                    statement.execute("SET PASSWORD 'second'");
                    assertThat(app.tryRelease("db.main.password=second")).isEmpty();
                    RunningApplication.awaitTrue(() ->
                            app.awaitStatus("db.main.password", Effect.UNKNOWN).contains("login works"));
                }
            }
        }
    }

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    @EnableConfigurationProperties(DynamicDataSourceProperties.class)
    @Import({DynamicDataSourceCreatorAutoConfiguration.class, DynamicDataSourceAssistConfiguration.class})
    static class DynamicRouting {
        @Bean
        DynamicRoutingDataSource dataSource(List<DynamicDataSourceProvider> providers) {
            return new DynamicRoutingDataSource(providers);
        }
    }

    @Test
    void poolsOfDynamicDatasource_followTheirOwnKeys_andElseTheSharedOnes() throws Exception {
        String base = """
                spring.datasource.dynamic.hikari.maxPoolSize=4
                spring.datasource.dynamic.datasource.master.type=com.zaxxer.hikari.HikariDataSource
                spring.datasource.dynamic.datasource.master.url=jdbc:h2:mem:master
                spring.datasource.dynamic.datasource.master.username=shop
                spring.datasource.dynamic.datasource.master.password=first
                spring.datasource.dynamic.datasource.slave_1.type=com.alibaba.druid.pool.DruidDataSource
                spring.datasource.dynamic.datasource.slave_1.url=jdbc:h2:mem:slave""";
        try (RunningApplication app = new RunningApplication(DynamicRouting.class, RunningApplication.Web.NONE, base)) {
            HikariDataSource master = (HikariDataSource) findPool(app, "master");

            app.releaseLive(DYNAMIC + "hikari.maxPoolSize=6", DYNAMIC + "datasource.slave_1.druid.max-active=3");
            assertThat(master.getMaximumPoolSize()).isEqualTo(6);
            assertThat(((DruidDataSource) findPool(app, "slave_1")).getMaxActive())
                    .isEqualTo(3);
            app.releaseLive(DYNAMIC + "datasource.master.hikari.maximum-pool-size=2");
            assertThat(master.getMaximumPoolSize()).isEqualTo(2);

            assertThat(app.tryRelease(DYNAMIC + "datasource.master.password=wrong"))
                    .isEmpty();
            assertThat(app.awaitStatus(DYNAMIC + "datasource.master.password", Effect.UNKNOWN))
                    .contains("login fails");
            assertThat(master.getMaximumPoolSize()).isEqualTo(4);

            DruidDataSource slave = (DruidDataSource) findPool(app, "slave_1");
            String maxActive = DYNAMIC + "datasource.slave_1.druid.max-active";
            slave.fill();
            assertThat(app.tryRelease(maxActive + "=2", DYNAMIC + "druid.initial-size=3"))
                    .isEmpty();
            assertThat(app.awaitStatus(maxActive, Effect.UNKNOWN)).contains("below initial-size");
            app.tryRelease(maxActive + "=3", DYNAMIC + "druid.initial-size=3");
            app.awaitStatus(maxActive, Effect.LIVE);
            assertThat(slave.getPoolingCount()).isLessThanOrEqualTo(3);
        }
    }

    private static DataSource findPool(RunningApplication app, String name) {
        return ((ItemDataSource) app.bean(DynamicRoutingDataSource.class).getDataSource(name)).getRealDataSource();
    }
}
