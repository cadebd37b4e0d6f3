package dev.attune.spring;

import static dev.attune.spring.Started.release;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.attune.model.config.KeyStatus;
import dev.attune.spring.autoconfigure.AttuneAutoConfiguration;
import dev.attune.testkit.TestServer;
import jakarta.validation.Valid;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.Size;
import java.time.Clock;
import java.time.ZoneId;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.CommandLineRunner;
import org.springframework.boot.actuate.autoconfigure.endpoint.web.WebEndpointProperties;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.autoconfigure.context.PropertyPlaceholderAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.validation.beanvalidation.FilteredMethodValidationPostProcessor;
import org.springframework.boot.validation.beanvalidation.MethodValidationExcludeFilter;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Scope;
import org.springframework.core.convert.converter.Converter;
import org.springframework.core.env.Environment;
import org.springframework.scheduling.annotation.EnableAsync;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.SchedulingConfigurer;
import org.springframework.scheduling.concurrent.ThreadPoolTaskExecutor;
import org.springframework.scheduling.config.ScheduledTaskRegistrar;
import org.springframework.util.Assert;
import org.springframework.validation.Errors;
import org.springframework.validation.Validator;
import org.springframework.validation.annotation.Validated;
import org.springframework.validation.beanvalidation.MethodValidationPostProcessor;

/** Compares votes with real starts where proxies, conditions or Spring's own classes decide the outcome. */
@Timeout(120)
class NextStartWithFrameworkTest {
    private static final String BASE = "erp.key: k, ";

    private static TestServer server;
    private static ConfigurableApplicationContext context;
    private static int releases;

    record Seats(@Max(10) int count) {}

    @Validated
    static class Limits {
        public void set(@Max(10) int size) {}

        public void setInternally(int size) {
            set(size);
        }

        public void name(List<@Size(max = 3) String> names) {}

        public void book(@Valid Seats seats) {}

        @Max(10) public int twice(int size) {
            return 2 * size;
        }

        @Cacheable(cacheNames = "pages", key = "10 / #p0")
        public String load(int page) {
            return "page";
        }
    }

    @Validated
    @Scope("prototype")
    static class Cursor {
        public void move(@Max(10) int rows) {}
    }

    @Validated
    @ConfigurationProperties("erp")
    record Erp(@NotBlank String key) {}

    @Validated
    @ConfigurationProperties("crm")
    static final class Crm {
        @NotBlank String key = "k";

        public String getKey() {
            return key;
        }

        public void setKey(String key) {
            this.key = key;
        }
    }

    @ConditionalOnProperty(name = "partners", matchIfMissing = true)
    @EnableConfigurationProperties(Erp.class)
    static class Partners {
        @Bean
        Crm crm() {
            return new Crm();
        }
    }

    @ConfigurationProperties("window")
    static class Window implements Validator {
        int size;

        public void setSize(int size) {
            this.size = size;
        }

        @Override
        public boolean supports(Class<?> type) {
            return type == Window.class;
        }

        @Override
        public void validate(Object target, Errors errors) {
            if (((Window) target).size > 5) errors.reject("big");
        }
    }

    @ConditionalOnProperty(name = "windows", matchIfMissing = true)
    @EnableConfigurationProperties(Window.class)
    static class Windows {}

    record Screen(Window window) {}

    record Parser(int radix) implements Converter<String, Long> {
        @Override
        public Long convert(String text) {
            return Long.valueOf(text, radix);
        }
    }

    static class Jobs implements SchedulingConfigurer {
        @Value("${cron:-}")
        String cron;

        @Override
        public void configureTasks(ScheduledTaskRegistrar tasks) {
            tasks.addCronTask(() -> {}, cron);
        }
    }

    @Configuration(proxyBeanMethods = false)
    @EnableCaching
    @EnableAsync
    @EnableConfigurationProperties(WebEndpointProperties.class)
    @EnableScheduling
    @ImportAutoConfiguration({AttuneAutoConfiguration.class, PropertyPlaceholderAutoConfiguration.class})
    @Import({Limits.class, Cursor.class, Partners.class, Windows.class, Screen.class, Jobs.class})
    static class Application {
        @Bean
        static MethodValidationPostProcessor validation() {
            return new FilteredMethodValidationPostProcessor(
                    List.of(MethodValidationExcludeFilter.byAnnotation(ConfigurationProperties.class)));
        }

        @Bean
        CacheManager caches() {
            return new ConcurrentMapCacheManager("pages");
        }

        @Bean
        Parser parser(@Value("${radix:10}") int radix) {
            return new Parser(radix);
        }

        @Bean
        Clock clock(@Value("${zone:UTC}") String zone) {
            return Clock.system(ZoneId.of(zone));
        }

        @Bean
        ExecutorService fixed(@Value("${threads:1}") int threads) {
            return Executors.newFixedThreadPool(threads);
        }

        @Bean
        ThreadPoolTaskExecutor workers(@Value("${core:1}") int core, @Value("${queue:100}") int queue) {
            ThreadPoolTaskExecutor executor = new ThreadPoolTaskExecutor();
            executor.setCorePoolSize(core);
            executor.setMaxPoolSize(8);
            executor.setQueueCapacity(queue);
            executor.setThreadNamePrefix("worker-");
            executor.initialize();
            return executor;
        }

        @Bean
        CommandLineRunner seed(@Value("${rows:1}") int rows) {
            return arguments -> {
                if (System.nanoTime() != 0) Assert.isTrue(rows > 0, "no rows");
            };
        }

        @Bean
        CommandLineRunner limit(Limits limits, Cursor cursor, Environment settings) {
            return arguments -> {
                limits.set(settings.getProperty("size", Integer.class, 1));
                limits.setInternally(settings.getProperty("internal", Integer.class, 1));
                limits.name(List.of(settings.getProperty("label", "a")));
                limits.book(new Seats(settings.getProperty("seats", Integer.class, 1)));
                limits.twice(settings.getProperty("half", Integer.class, 1));
                limits.load(settings.getProperty("page", Integer.class, 1));
                cursor.move(settings.getProperty("move", Integer.class, 1));
            };
        }
    }

    @BeforeAll
    static void start() throws Exception {
        server = TestServer.start();
        server.put("test", "framework", "application.yaml", "{" + BASE + "}");
        context = startInstance("first");
    }

    private static ConfigurableApplicationContext startInstance(String id) {
        return Started.app(
                "framework",
                new SpringApplicationBuilder(Application.class)
                        .initializers(early -> early.getEnvironment().getProperty("early", Integer.class)),
                "attune.endpoints=" + server.endpoint(),
                "attune.token=" + server.token(),
                "attune.instance.id=" + id);
    }

    @AfterAll
    static void stop() throws Exception {
        context.close();
        server.close();
    }

    @BeforeEach
    void reset() throws InterruptedException {
        release(server, context, "{" + BASE + "reset: " + releases++ + "}");
    }

    private static String vote(String text) throws InterruptedException {
        return Started.vote(server, context, "marker" + releases++, text);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
            size: 50        | false | rejected.*ConstraintViolationException: set.size.*10.*
            label: long     | false | rejected.*ConstraintViolationException: name.names.*
            half: 6         | false | rejected.*ConstraintViolationException: twice.*
            move: 50        | false | rejected.*ConstraintViolationException: move.rows.*
            seats: 50       | false | seats next start not verified.*Limits.book.*
            page: 0         | false | page next start not verified.*Limits.load.*
            early: x        | false | early next start not verified: the key is read before.*
            window.size: 9  | false | rejected: window .expected: .*big.*
            windows: false  | false | rejected.*requires a bean of type Window
            cron: 0 4 * * * | false | rejected.*6 fields.*
            core: 9         | false | rejected.*workers.*
            queue: 0        | true  | queue .*reaches the capacity for @Async calls.*
            rows: 2         | true  | rows .*reaches a lambda in Application.seed;.*
            radix: 16       | true  | radix .*reaches the methods of .*Parser that Spring calls.*
            management.endpoints.web.exposure.include: info           | true | management.* not verified.*
            management.endpoints.web.exposure.include: [health, info] | true | ''
            size: 10, internal: 50, label: abc, half: 5, move: 2 | true | ''
            core: 4, threads: 4, zone: CET, cron: 0 0 4 * * *    | true | ''
            """)
    void vote_agreesWithTheNextStart(String text, boolean starts, String outcome) throws Exception {
        assertThat(vote(BASE + text)).matches(outcome);
        Throwable nextStart = catchThrowable(() -> startInstance("second").close());
        assertThat(nextStart == null).as("%s", nextStart).isEqualTo(starts);
    }

    @Test
    void propertiesOfABeanThatIsTurnedOff_mayBeInvalid_untilItIsTurnedOnAgain() throws Exception {
        assertThat(vote("partners: false, crm.key: ''")).doesNotContain("rejected");
        Started.awaitStatus(context, "crm.key", KeyStatus.Effect.RESTART_REQUIRED);
        assertThat(context.getBean(Crm.class).key).isEqualTo("k");
        startInstance("second").close();

        assertThat(vote("partners: true")).matches("rejected.*erp.key.*");
        assertThat(vote(BASE + "crm.key: ''")).matches("rejected.*crm.key.*");
        assertThat(vote(BASE + "crm.key: new")).doesNotContain("rejected");
        assertThat(context.getBean(Crm.class).key).isEqualTo("new");
    }
}
