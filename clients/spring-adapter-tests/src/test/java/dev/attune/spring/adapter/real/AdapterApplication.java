package dev.attune.spring.adapter.real;

import feign.Client;
import feign.Request;
import feign.Response;
import io.github.resilience4j.bulkhead.Bulkhead;
import io.github.resilience4j.bulkhead.BulkheadRegistry;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cloud.openfeign.EnableFeignClients;
import org.springframework.cloud.openfeign.FeignClient;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.web.bind.annotation.GetMapping;
import reactor.core.publisher.Mono;

/** An ordinary application that uses the libraries through their standard properties. It does not know Attune. */
@Configuration(proxyBeanMethods = false)
// Keeps the registries singletons on Spring Boot 4. JettyAdapterTest has the refresh-scoped ones.
@EnableAutoConfiguration(
        excludeName = {
            "io.github.resilience4j.springboot.bulkhead.autoconfigure.BulkheadRefreshScopedRegistryAutoConfiguration",
            "io.github.resilience4j.springboot.circuitbreaker.autoconfigure.CircuitBreakerRefreshScopedRegistryAutoConfiguration",
            "io.github.resilience4j.springboot.ratelimiter.autoconfigure.RateLimiterRefreshScopedRegistryAutoConfiguration",
            "io.github.resilience4j.springboot.retry.autoconfigure.RetryRefreshScopedRegistryAutoConfiguration",
            "io.github.resilience4j.springboot.timelimiter.autoconfigure.TimeLimiterRefreshScopedRegistryAutoConfiguration"
        })
@EnableCaching
@EnableScheduling
@EnableFeignClients(clients = AdapterApplication.Stock.class)
public class AdapterApplication {
    static final String PROPERTIES = """
            spring.datasource.url=jdbc:h2:mem:shop;DB_CLOSE_DELAY=-1
            spring.datasource.username=shop
            spring.datasource.password=first
            spring.datasource.hikari.maximum-pool-size=2
            server.tomcat.threads.max=3
            spring.task.execution.pool.core-size=2
            spring.cache.caffeine.spec=maximumSize=100,expireAfterWrite=1h
            resilience4j.ratelimiter.instances.payGate.limit-for-period=1
            resilience4j.ratelimiter.instances.payGate.limit-refresh-period=1h
            resilience4j.ratelimiter.instances.payGate.timeout-duration=0
            resilience4j.circuitbreaker.configs.strict.failure-rate-threshold=20
            resilience4j.circuitbreaker.instances.pay.base-config=strict
            resilience4j.circuitbreaker.instances.other.sliding-window-size=7
            resilience4j.bulkhead.instances.pay.max-concurrent-calls=2
            resilience4j.retry.instances.pay.max-attempts=2
            resilience4j.retry.instances.pay.wait-duration=1ms
            spring.cloud.openfeign.client.config.default.read-timeout=5000
            jobs.delay=3600000
            """;

    /** A client whose context id differs from the name of its service. */
    @FeignClient(name = "warehouse", contextId = "stock", url = "http://127.0.0.1")
    public interface Stock {
        @GetMapping("/")
        Response query();

        @GetMapping("/")
        Response queryWith(Request.Options options);
    }

    /** Counts the runs of scheduled and retried methods. */
    public static class Jobs {
        private final Map<String, Integer> runs = new ConcurrentHashMap<>();

        private final Semaphore cleaning = new Semaphore(1);

        /** Returns the permit that a run of {@link #clean} waits for. */
        public Semaphore cleaning() {
            return cleaning;
        }

        public int count(String job) {
            return runs.getOrDefault(job, 0);
        }

        @Scheduled(cron = "${jobs.cron:-}")
        public void report() {
            runs.merge("cron", 1, Integer::sum);
        }

        @Scheduled(fixedRateString = "${jobs.rate:3600000}")
        public void poll() {
            runs.merge("rate", 1, Integer::sum);
        }

        @Scheduled(fixedDelayString = "${jobs.delay}")
        public void clean() {
            cleaning.acquireUninterruptibly();
            cleaning.release();
            runs.merge("delay", 1, Integer::sum);
        }

        @Scheduled(initialDelay = 3_600_000, fixedRateString = "${jobs.reactive-rate:3600000}")
        public Mono<Void> stream() {
            return Mono.empty();
        }

        @io.github.resilience4j.retry.annotation.Retry(name = "pay")
        public void pay() {
            runs.merge("pay", 1, Integer::sum);
            throw new IllegalStateException("declined");
        }
    }

    @Bean
    Jobs jobs() {
        return new Jobs();
    }

    @Bean
    BlockingServlet servlet() {
        return new BlockingServlet();
    }

    /** Stands for a bean that keeps a bulkhead. */
    @Bean
    List<Bulkhead> bulkheadHolder(BulkheadRegistry registry) {
        return List.of(registry.bulkhead("held"));
    }

    /** Responds with the timeouts that an HTTP client would get, and opens no connection. */
    @Bean
    Client feignClient() {
        return (request, options) -> Response.builder()
                .request(request)
                .status(200)
                .reason(options.connectTimeoutMillis() + "/" + options.readTimeoutMillis())
                .build();
    }
}
