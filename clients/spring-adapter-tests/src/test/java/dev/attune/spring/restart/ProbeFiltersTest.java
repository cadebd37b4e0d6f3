package dev.attune.spring.restart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.attune.harness.rest.RestClient;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.web.servlet.ServletRegistrationBean;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.io.DefaultResourceLoader;
import org.springframework.web.reactive.function.server.RouterFunction;
import org.springframework.web.reactive.function.server.RouterFunctions;
import org.springframework.web.reactive.function.server.ServerResponse;

@Tag("full")
class ProbeFiltersTest {
    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    static class Application {
        @Bean
        ServletRegistrationBean<HttpServlet> servlet() {
            return new ServletRegistrationBean<>(new HttpServlet() {
                @Override
                protected void doGet(HttpServletRequest request, HttpServletResponse response) {
                    response.setStatus(request.getRequestURI().equals("/ready") ? 200 : 503);
                }
            });
        }

        @Bean
        RouterFunction<ServerResponse> routes() {
            return RouterFunctions.route()
                    .GET(
                            "/*",
                            request -> ServerResponse.status(request.path().equals("/ready") ? 200 : 503)
                                    .build())
                    .build();
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"SERVLET", "REACTIVE"})
    void platformsRequests_areRecordedWithTheirOutcome(WebApplicationType type) throws Exception {
        ProbeLog probes = new ProbeLog(System::nanoTime);
        try (ConfigurableApplicationContext context = new SpringApplicationBuilder(Application.class)
                .web(type)
                .resourceLoader(new DefaultResourceLoader(new FilteredClassLoader("org.eclipse.jetty")))
                .initializers((ConfigurableApplicationContext starting) -> ProbeFilters.register(starting, probes))
                .run(
                        "--server.port=0",
                        "--server.address=127.0.0.1",
                        "--logging.level.root=WARN",
                        "--spring.cloud.compatibility-verifier.enabled=false",
                        "--spring.cloud.gateway.enabled=false",
                        "--spring.cloud.gateway.server.webflux.enabled=false")) {
            RestClient person =
                    RestClient.of("127.0.0.1:" + context.getEnvironment().getProperty("local.server.port"));
            RestClient kubelet = person.withHeader("User-Agent", "kube-probe/1.34");

            assertThat(person.get("/other").statusCode()).isEqualTo(503);
            assertThat(kubelet.get("/broken").statusCode()).isEqualTo(503);
            assertThat(kubelet.get("/ready?full").statusCode()).isEqualTo(200);

            await().atMost(Duration.ofMinutes(1)).until(() -> probes.hasPassed("/ready"));
            assertThat(probes.listSeen()).containsExactly("/broken", "/ready");
            assertThat(probes.hasPassed("/broken")).isFalse();
        }
    }
}
