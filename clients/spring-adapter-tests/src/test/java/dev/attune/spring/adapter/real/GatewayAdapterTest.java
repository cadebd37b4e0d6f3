package dev.attune.spring.adapter.real;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.attune.harness.rest.RestClient;
import dev.attune.model.config.KeyStatus;
import jakarta.validation.constraints.Min;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.cloud.gateway.filter.GatewayFilter;
import org.springframework.cloud.gateway.filter.factory.AbstractGatewayFilterFactory;
import org.springframework.cloud.gateway.filter.ratelimit.AbstractRateLimiter;
import org.springframework.cloud.gateway.filter.ratelimit.KeyResolver;
import org.springframework.cloud.gateway.support.ConfigurationService;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import reactor.core.publisher.Mono;

/** Releases change the routes that a real gateway serves. */
@Tag("full")
@Timeout(180)
class GatewayAdapterTest {
    private static final String PREFIX = "spring.cloud.gateway.server.webflux.";
    private static final String FIRST = PREFIX + "routes[0].";
    private static final String SECOND = PREFIX + "routes[1].";

    private static HttpServer backend;
    private static RunningApplication app;

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    static class Application {
        @Bean
        Quota quota(ConfigurationService service) {
            return new Quota(service);
        }

        @Bean
        KeyResolver everybody() {
            return exchange -> Mono.just("all");
        }

        @Bean
        BrokenGatewayFilterFactory broken() {
            return new BrokenGatewayFilterFactory();
        }
    }

    static class Limits {
        @Min(1) private int rate;

        public int getRate() {
            return rate;
        }

        public void setRate(int rate) {
            this.rate = rate;
        }
    }

    static class Quota extends AbstractRateLimiter<Limits> {
        Quota(ConfigurationService service) {
            super(Limits.class, "quota", service);
        }

        @Override
        public Mono<Response> isAllowed(String route, String id) {
            return Mono.just(new Response(true, Map.of()));
        }
    }

    static class BrokenGatewayFilterFactory extends AbstractGatewayFilterFactory<Object> {
        @Override
        public GatewayFilter apply(Object config) {
            throw new IllegalStateException("out of order");
        }
    }

    @BeforeAll
    static void start() throws Exception {
        backend = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        backend.createContext("/", exchange -> {
            exchange.getResponseHeaders().add("Seen", exchange.getRequestURI().getPath());
            exchange.sendResponseHeaders(204, -1);
            exchange.close();
        });
        backend.start();
        app = new RunningApplication(
                Application.class,
                RunningApplication.Web.GATEWAY,
                String.join(
                        "\n",
                        "backend=http://127.0.0.1:" + backend.getAddress().getPort(),
                        FIRST + "id=orders",
                        FIRST + "uri=${backend}",
                        FIRST + "predicates[0]=Path=/orders/**",
                        FIRST + "filters[0]=PrefixPath=/v1"));
    }

    @AfterAll
    static void stop() throws Exception {
        app.close();
        backend.stop(0);
    }

    @BeforeEach
    void reset() {
        assertThat(app.tryRelease()).isEmpty();
    }

    /** Returns the path that the backend has received, or the status if the request did not reach it. */
    private static String request(String path) throws Exception {
        HttpResponse<String> response = app.rest().get(path);
        return response.headers().firstValue("Seen").orElse(Integer.toString(response.statusCode()));
    }

    @Test
    void changedAddedAndRemovedRoutes_areServed() throws Exception {
        app.releaseLive(
                FIRST + "filters[0]=PrefixPath=/v2",
                SECOND + "id=stock",
                SECOND + "uri=${backend}",
                SECOND + "predicates[0]=Path=/stock/**");
        assertThat(List.of(request("/orders/1"), request("/stock/1"))).containsExactly("/v2/orders/1", "/stock/1");
        assertThat(app.readReports()).containsEntry(PREFIX + "routes", "orders,stock");

        app.releaseLive(PREFIX + "default-filters[0]=SetPath=/all", FIRST + "filters[0]=");
        assertThat(List.of(request("/orders/1"), request("/stock/1"))).containsExactly("/all", "404");

        reset();
        app.releaseLive(FIRST + "id=", FIRST + "uri=", FIRST + "predicates[0]=", FIRST + "filters[0]=");
        assertThat(request("/orders/1")).isEqualTo("404");
    }

    @ParameterizedTest
    @CsvSource({
        "predicates[0]=Paht=/orders/**, Paht",
        "predicates[0]=Path=/{orders, Path",
        "filters[0]=StripPrefix=two, StripPrefix",
        "filters[0]=StripPrefx=1, StripPrefx",
        "filters[0]=SetStatus=NO_SUCH_STATUS, NO_SUCH_STATUS",
        "predicates[0]=, predicates",
        "'filters[0]=RewritePath=/(?<rest>.*),/${other}', No group",
        "'filters[0]=RewritePath=/(.*),/$2', No group",
        "uri=orders, scheme",
        "uri=, uri"
    })
    void invalidRoute_isRejected(String line, String reason) throws Exception {
        assertThat(app.dryRun(FIRST + line)).contains("rejected", reason);
        assertThat(app.tryRelease(FIRST + line).orElseThrow()).contains(reason);
        assertThat(request("/orders/1")).isEqualTo("/v1/orders/1");
    }

    @Test
    void weightedRouteThatIsRemovedOrUndone_getsNoRequests() throws Exception {
        String stable = FIRST + "predicates[1]=Weight=orders,1";
        String[] both = {
            stable, SECOND + "id=canary", SECOND + "uri=${backend}", SECOND + "predicates[0]=Weight=orders,1000000000"
        };
        app.releaseLive(both);
        assertThat(request("/orders/1")).isEqualTo("/orders/1");

        assertThat(app.tryRelease(stable)).isEmpty();
        assertThat(request("/orders/1")).isEqualTo("/v1/orders/1");

        app.releaseAndFail(both);
        assertThat(request("/orders/1")).isEqualTo("/v1/orders/1");
    }

    @Test
    void timeoutThatTheRoutingFilterReads_isNotReportedAsNeedingARestart() {
        app.tryRelease(PREFIX + "httpclient.response-timeout=30s");
        assertThat(app.awaitStatus(PREFIX + "httpclient.response-timeout", KeyStatus.Effect.UNKNOWN))
                .contains("may read it while running");
    }

    @Test
    void failedRelease_restoresTheRoutes() throws Exception {
        app.releaseAndFail(FIRST + "filters[0]=PrefixPath=/v2");
        assertThat(request("/orders/1")).isEqualTo("/v1/orders/1");
    }

    @Test
    void filterThatCannotBeCreated_failsTheRelease() throws Exception {
        assertThat(app.dryRun(FIRST + "filters[0]=Broken")).contains("filters[0] unchecked");
        app.tryRelease(FIRST + "filters[0]=Broken");
        assertThat(app.awaitStatus(FIRST + "filters[0]", KeyStatus.Effect.FAILED))
                .contains("out of order");
        assertThat(request("/orders/1")).isEqualTo("/v1/orders/1");
    }

    @ParameterizedTest
    @CsvSource({
        "filter[0], StripPrefix=1, did you mean filters?",
        "filters[1].args.retrys, 1, retries",
        "filters[1].args.backoff.factr, 2, did you mean factor?",
        "metadata.response-timeout, 1s, milliseconds",
        "metadata.responseTimeout, 900, did you mean response-timeout?"
    })
    void keyThatTheGatewayIgnores_isNotRead(String key, String value, String hint) {
        String[] lines = {FIRST + "filters[1].name=Retry", FIRST + key + "=" + value};

        assertThat(app.dryRun(lines)).contains(key + " not_read!", hint);
        assertThat(app.tryRelease(lines)).isEmpty();
        assertThat(app.awaitStatus(FIRST + key, KeyStatus.Effect.NOT_READ)).contains(hint);
    }

    @Test
    void insertedRoute_isForecastWithoutAWarning() throws Exception {
        String[] lines = {
            FIRST + "id=stock",
            FIRST + "predicates[0]=Path=/stock/**",
            FIRST + "filters[0]=",
            SECOND + "id=orders",
            SECOND + "uri=${backend}",
            SECOND + "metadata.response-timeout=90000",
            SECOND + "metadata.team.name=shop",
            SECOND + "predicates[0].name=Path",
            SECOND + "predicates[0].args.pattern=/orders/**",
            SECOND + "predicates[1]=RemoteAddr=127.0.0.1/8",
            SECOND + "filters[0]=RewritePath=/orders/(?<rest>.*), /v2/${rest}",
            SECOND + "filters[1].name=Retry",
            SECOND + "filters[1].args.methods=GET,POST",
            SECOND + "filters[1].args.statuses[0]=BAD_GATEWAY",
            SECOND + "filters[1].args.backoff.firstBackoff=10ms"
        };

        assertThat(app.dryRun(lines))
                .contains("accepted", "routes[1].filters[0] live")
                .doesNotContain("!", "unchecked");
        assertThat(request("/orders/1")).isEqualTo("/v1/orders/1");

        app.releaseLive(lines);
        assertThat(request("/orders/1")).isEqualTo("/v2/1");
    }

    @Test
    void rateLimit_isCheckedUnlessItsExpressionIsNew() {
        String args = FIRST + "filters[1].args.";
        String limiter = FIRST + "filters[1].name=RequestRateLimiter\n" + args + "key-resolver=#{@everybody}";
        app.releaseLive(limiter, args + "quota.rate=5");

        assertThat(app.dryRun(limiter, args + "quota.rate=6")).contains("quota.rate live");
        assertThat(app.dryRun(limiter, args + "quota.rate=0")).contains("rejected", "rate");
        assertThat(app.dryRun(limiter, args + "quota.rate=#{1 / 0}")).contains("quota.rate unchecked");
        assertThat(app.bean(Quota.class).getConfig())
                .hasEntrySatisfying(
                        "orders", limits -> assertThat(limits.getRate()).isEqualTo(5));
    }

    @Test
    void corsSettings_takeEffectWithTheirOwnRelease() throws Exception {
        String origins = PREFIX + "globalcors.cors-configurations.[/**].allowed-origins=";
        RestClient browser = app.rest().withHeader("Origin", "https://other.example");

        app.releaseLive(origins + "https://shop.example");
        assertThat(browser.get("/orders/1").statusCode()).isEqualTo(403);
        app.releaseAndFail(origins + "https://other.example");
        assertThat(browser.get("/orders/1").statusCode()).isEqualTo(403);
        app.releaseLive(origins + "*");
        assertThat(browser.get("/orders/1").statusCode()).isEqualTo(204);
    }

    @Test
    void corsCredentialsForEveryOrigin_areRejected() {
        String cors = PREFIX + "globalcors.cors-configurations.[/account/**].";
        String credentials = cors + "allow-credentials=true";

        assertThat(app.dryRun(credentials, cors + "allowed-origins=*")).contains("rejected", "allow-credentials");
        assertThat(app.dryRun(credentials, cors + "allowed-origins=https://shop.example"))
                .contains("accepted");
    }
}
