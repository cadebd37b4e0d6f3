package dev.attune.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.attune.api.apply.VoteResponse;
import dev.attune.client.config.Config;
import dev.attune.config.record.Records;
import dev.attune.model.config.ChangeForecast;
import dev.attune.model.config.KeyStatus;
import dev.attune.model.rollout.Answer;
import dev.attune.spring.adapter.ComponentAdapter;
import dev.attune.spring.adapter.PropertyChange;
import dev.attune.spring.adapter.UndoLog;
import dev.attune.testkit.TestServer;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.actuate.endpoint.Show;
import org.springframework.boot.actuate.env.EnvironmentEndpoint;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.chat.ChatOptions;
import org.springframework.chat.ChatProperties;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Lazy;

/** A dry run through the server forecasts the status that each key has after the release. */
@Timeout(120)
@Tag("full")
final class DryRunForecastTest {
    private static final String FILE = "application.yaml";
    private static TestServer server;

    record Region(String endpoint) {}

    @ConfigurationProperties("shop")
    static class Shop {
        int pageSize;
        final Map<String, Region> regions = new HashMap<>();
        final Map<String, String> labels = new HashMap<>();
        List<String> hosts = List.of();

        public void setPageSize(int pageSize) {
            this.pageSize = pageSize;
        }

        public Map<String, Region> getRegions() {
            return regions;
        }

        public Map<String, String> getLabels() {
            return labels;
        }

        public void setHosts(List<String> hosts) {
            this.hosts = hosts;
        }
    }

    static class Checkout {
        @Value("${discount:0}")
        int discount;

        @Value("${greeting:hello}")
        String greeting = "";

        @Value("#{${factor:1} * 2}")
        int factor;

        @Value("${page.maxRows:50}")
        int rows;

        final int workers;

        Checkout(@Value("${workers:1}") int workers) {
            this.workers = workers;
        }
    }

    static class StaticHolder implements InitializingBean {
        static @Nullable StaticHolder instance;

        @Value("${held:1}")
        int held;

        @Override
        public void afterPropertiesSet() {
            instance = this;
        }
    }

    static class Worker implements InitializingBean, Runnable {
        @Value("${passed:1}")
        int passed;

        int copy;

        @Override
        public void afterPropertiesSet() {
            CompletableFuture.runAsync(this).join();
        }

        @Override
        public void run() {
            copy = passed;
        }
    }

    static class EndlessCheck implements ComponentAdapter {
        final CountDownLatch started = new CountDownLatch(1);

        @Override
        public String name() {
            return "endless";
        }

        @Override
        public boolean handles(ConfigurationPropertyName key) {
            return key.toString().equals("endless");
        }

        @Override
        public boolean validatesDryRuns() {
            return true;
        }

        @Override
        public void validate(PropertyChange change) {
            started.countDown();
            await().forever()
                    .pollInSameThread()
                    .until(() -> !change.binder().bind("endless", Boolean.class).get());
        }

        @Override
        public void apply(PropertyChange change, UndoLog undo) {}
    }

    static class Signing {
        String secret = "";

        public void setSecret(String secret) {
            this.secret = secret;
        }
    }

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    @EnableConfigurationProperties(Shop.class)
    @Import({Checkout.class, StaticHolder.class, Worker.class, VotingLimitsTest.Service.class, EndlessCheck.class})
    static class Application {
        @Bean
        @ConfigurationProperties("signing")
        Signing signing() {
            return new Signing();
        }

        @Bean
        StringBuilder signer(Signing signing) {
            return new StringBuilder(signing.secret);
        }
    }

    @Lazy
    static class Report {
        @Value("${report.title:none}")
        String title = "";

        @Value("#{@helper.length() + ${report.extra:0}}")
        int extra;

        final int rows;

        Report(@Value("${report.rows}") int rows) {
            this.rows = rows;
        }
    }

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    @Import(Report.class)
    static class LazyApplication {
        @Bean
        StringBuilder helper() {
            return new StringBuilder();
        }

        @Bean
        StringBuilder neverUsed(@Value("${timeout}") int timeout) {
            return new StringBuilder(timeout);
        }
    }

    @BeforeAll
    static void start() throws Exception {
        server = TestServer.start();
    }

    @AfterAll
    static void stop() throws Exception {
        server.close();
    }

    private static ConfigurableApplicationContext run(String name, String text) throws Exception {
        server.put(Started.ENVIRONMENT, name, FILE, text);
        return Started.app(server, name, Application.class, "pinned=1", "spring.profiles.active=blue");
    }

    private static VoteResponse vote(String name, String text) {
        return Started.dryRun(server, name, text);
    }

    private static List<String> describe(VoteResponse vote) {
        return Objects.requireNonNull(vote.forecast()).stream()
                .map(each -> each.key() + " " + each.effect() + (each.warning() ? "! " + each.detail() : ""))
                .toList();
    }

    @Test
    void keyThatAProfileDocumentSets_isOverridden() throws Exception {
        String profiles = """

                ---
                {spring.config.activate.on-profile: blue, discount: 30, shop.hosts: [z]}
                ---
                {spring.config.activate.on-profile: green, greeting: moin}
                """;
        try (ConfigurableApplicationContext context = run("documents", "{discount: 1, shop.hosts: [a]}" + profiles)) {
            String text = "{discount: 2, greeting: hi, shop.hosts: [a, b]}" + profiles;
            assertThat(describe(vote("documents", text)))
                    .containsExactlyInAnyOrder("discount overridden", "greeting live", "shop.hosts[1] overridden");

            Started.release(server, context, text);
            assertThat(Started.awaitStatus(context, "discount", KeyStatus.Effect.OVERRIDDEN))
                    .contains("--profile blue");
            assertThat(context.getBean(Checkout.class).discount).isEqualTo(30);
            assertThat(Answer.describeInactive(context.getBean(Config.class).keyStatuses()))
                    .as("the reason to pause a guarded rollout")
                    .isEmpty();

            Started.release(server, context, text.replace("30", "31"));
            Started.awaitStatus(context, "discount", KeyStatus.Effect.LIVE);
            assertThat(context.getBean(Checkout.class).discount).isEqualTo(31);
        }
    }

    /** Like a chat client, it copies its options at startup, and takes those that the copy lacks from the original. */
    static class ChatClient {
        final ChatOptions defaults;
        final String model;

        ChatClient(ChatProperties properties) {
            defaults = properties.getOptions();
            model = defaults.getModel();
        }

        String request() {
            return model + " " + defaults.getEffort();
        }
    }

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    @EnableConfigurationProperties(ChatProperties.class)
    @Import(ChatClient.class)
    static class ChatApplication {}

    @Test
    void releaseThatActsInPart_isNotCalledIneffective() throws Exception {
        server.put(Started.ENVIRONMENT, "chat", FILE, "chat.options.model: old");
        String text = "chat.options: {model: new, effort: high}";
        try (ConfigurableApplicationContext context = Started.app(server, "chat", ChatApplication.class)) {
            assertThat(describe(vote("chat", text)))
                    .containsExactly("chat.options.effort unknown", "chat.options.model unknown");

            Started.release(server, context, text);
            assertThat(context.getBean(ChatClient.class).request()).isEqualTo("old high");
            assertThat(Started.awaitStatus(context, "chat.options.effort", KeyStatus.Effect.UNKNOWN))
                    .contains("may mix old and new values");
        }
        try (ConfigurableApplicationContext context =
                Started.app(server, "chat", ChatApplication.class, "attune.validation.reject-unverified=true")) {
            assertThat(Started.vote(server, context, "marker", text.replace("new", "newer")))
                    .contains("needs a restart");
        }
    }

    @Test
    void copiedKey_thatAnotherInstanceDoesNotRead_isNoWarning() throws Exception {
        try (ConfigurableApplicationContext reader = run("mixed", "signing.secret: a");
                ConfigurableApplicationContext other =
                        Started.app(server, "mixed", ChatApplication.class, "attune.instance.id=other")) {
            assertThat(List.of(reader, other)).allMatch(ConfigurableApplicationContext::isRunning);
            VoteResponse vote = await().forever()
                    .until(
                            () -> vote("mixed", "signing.secret: b"),
                            each -> each.summary().contains("2 of 2"));

            assertThat(describe(vote)).containsExactlyInAnyOrder("signing.secret unknown", "signing.secret not_read");
        }
    }

    @Test
    void forecast_equalsTheStatusAfterwards() throws Exception {
        try (ConfigurableApplicationContext context =
                run("equal", "{greeting: hi, discounts: 1, shop.hosts: [a, b]}")) {
            String text = """
                    {discount: 5, discounts: 2, workers: 2, held: 2, passed: 2, pinned: 2, signing.secret: s, page.max-rows: 5,
                     shop: {pageSize: 5, page-sise: 5, hosts: [a], labels: {any: x, "[/**]": y}, regions.eu: {endpoint: e, zone: z}},
                     logging: {level.forecast: info, levle.other: info, file.nmae: a.log, path: logs}}
                    """;
            VoteResponse vote = vote("equal", text);

            assertThat(describe(vote))
                    .as(vote.summary())
                    .containsExactlyInAnyOrder(
                            "discount live",
                            "discounts not_read! ",
                            "workers restart_required",
                            "held unknown",
                            "passed unknown",
                            "pinned overridden",
                            "signing.secret unknown",
                            "greeting live! removed, but the application reads it; @Value of "
                                    + Checkout.class.getName() + ".greeting",
                            "shop.pageSize live",
                            "page.max-rows not_read! did you mean page.maxRows?",
                            "shop.labels[/**] live",
                            "shop.page-sise not_read! did you mean shop.page-size?",
                            "shop.hosts[1] live",
                            "shop.labels.any live",
                            "shop.regions.eu.endpoint live",
                            "shop.regions.eu.zone not_read! ",
                            "logging.level.forecast live",
                            "logging.levle.other not_read! did you mean logging.level.other?",
                            "logging.file.nmae not_read! did you mean logging.file.name?",
                            "logging.path not_read! deprecated, and replaced by logging.file.path");
            assertThat(context.getBean(Checkout.class).discount).isZero();

            Started.release(server, context, text);
            for (VoteResponse.Key each : Objects.requireNonNull(vote.forecast()))
                assertThat(each.detail())
                        .isEqualTo(Started.awaitStatus(
                                context,
                                each.key(),
                                KeyStatus.Effect.valueOf(each.effect().toUpperCase(Locale.ROOT))));
            assertThat(Started.awaitStatus(context, "shop.page-sise", KeyStatus.Effect.NOT_READ))
                    .contains("shop.page-size");
            assertThat(context.getBean(Config.class).keyStatuses()).hasSameSizeAs(describe(vote));
        }
    }

    @Test
    void unsafeKeys_areLeftOut_andTheOthersAreChecked() throws Exception {
        try (ConfigurableApplicationContext context = run("unsafe", "{old: hi, greeting: '${old}'}")) {
            String unsafe =
                    "old: hi\ngreeting: ${old}\nfactor: broken(\ngreting: ${java.home:b}\n---\nspring.config.activate.on-profile: blue\nworkers: ${java.vendor}\n";

            assertThat(vote("unsafe", "discount: lots\n" + unsafe).summary()).contains("rejected", "lots");
            assertThat(describe(vote("unsafe", "discount: 5\n" + unsafe)))
                    .containsExactlyInAnyOrder(
                            "discount live",
                            "spring.config.activate.on-profile restart_required",
                            "factor unchecked! a dry run evaluates no expression",
                            "workers unchecked! a dry run resolves no new placeholder",
                            "greting unchecked! a dry run resolves no new placeholder; did you mean greeting?");
            assertThat(describe(vote(
                            "unsafe",
                            "{old: hi, greeting: '${old:other}', page.maxRows: '${UNSET_ROWS:5}', service.url: u}")))
                    .containsExactlyInAnyOrder(
                            "greeting live",
                            "page.maxRows live",
                            "service.url unchecked! adapter service does not validate dry runs");
            String many = IntStream.rangeClosed(0, ChangeForecast.CHANGED_KEYS_MAX)
                    .mapToObj(i -> "key" + i + ": 1\n")
                    .collect(Collectors.joining());
            assertThat(vote("unsafe", many).summary()).contains("not checked", "at most 2000 changed keys");
            assertThat(vote("unsafe", "a: 1\n---\nspring.config.activate.on-profile: blue\n" + many)
                            .outcome())
                    .isEqualTo("unchecked");
            // The release is valid. Only the part without the new placeholder is not.
            assertThat(vote("unsafe", "{renamed: hi, greeting: '${renamed}${java.home}'}")
                            .outcome())
                    .isEqualTo("unchecked");
            assertThat(context.getBean(Checkout.class).factor).isEqualTo(2);
        }
    }

    @Test
    void rejection_doesNotQuoteAValueOfTheHost() throws Exception {
        server.put(Started.ENVIRONMENT, "masked", FILE, "{rate: 1, discount: '${rate:${host.token}}'}");
        try (ConfigurableApplicationContext context =
                Started.app(server, "masked", Application.class, "host.token=hunter2")) {
            assertThat(vote("masked", "{discount: '${rate:${host.token}}'}").summary())
                    .contains("rejected", "***")
                    .doesNotContain("hunter2");
            assertThat(vote("masked", "{discount: '${host.token}'}").summary()).doesNotContain("rejected", "hunter2");
            assertThat(context.getBean(Checkout.class).discount).isEqualTo(1);
        }
    }

    @Test
    void endlessCheck_isCancelled_andUpdatesContinue() throws Exception {
        try (ConfigurableApplicationContext context = run("endless", "discount: 1")) {
            Map<String, Object> edit =
                    Map.of("application", "endless", "file", FILE, "base", 1, "text", "endless: true");
            String body = Records.write(Map.of("edits", List.of(edit))).toUtf8();
            assertThat(Started.rest(server).call("POST", "/api/v1/envs/test/vote", body))
                    .contains("not checked");

            Started.release(server, context, "discount: 2");
            assertThat(context.getBean(Checkout.class).discount).isEqualTo(2);
        }
    }

    @Test
    void slowDryRun_yieldsToARealUpdate() throws Exception {
        try (ConfigurableApplicationContext context = run("yields", "discount: 1")) {
            var dryRun = CompletableFuture.supplyAsync(() -> vote("yields", "endless: true"));
            context.getBean(EndlessCheck.class).started.await();

            Started.release(server, context, "discount: 2");

            assertThat(dryRun.get().summary()).contains("not checked", "a real change was waiting");
            assertThat(describe(dryRun.get())).isEmpty();
        }
    }

    @Test
    void keyThatOnlyANewPlaceholderReads_getsNoWarning() throws Exception {
        try (ConfigurableApplicationContext context = run("referenced", "greeting: hi")) {
            assertThat(describe(vote("referenced", "{zone: z1, zo: z2, greeting: '${zone}${java.home}'}")))
                    .contains("zone unknown", "zo not_read! ");
            assertThat(context.getBean(Checkout.class).greeting).isEqualTo("hi");
        }
    }

    @Test
    void valuesOfLazyBeans_areValidatedWithoutCreatingThem() throws Exception {
        server.put(Started.ENVIRONMENT, "lazy", FILE, "{report: {rows: 7, title: a}, timeout: 5s}");
        try (var context = Started.app(server, "lazy", LazyApplication.class, "spring.main.lazy-initialization=true")) {
            assertThat(server.assertRefused(Started.ENVIRONMENT, "lazy", FILE, "{report.rows: many, timeout: 5s}"))
                    .contains("@Value of", "many");
            assertThat(vote("lazy", "timeout: 5s").summary()).contains("rejected", "report.rows");

            String valid = "{report: {rows: 8, extra: 1}, timeout: 6s}";
            VoteResponse vote = vote("lazy", valid);
            assertThat(describe(vote))
                    .containsExactly("report.extra live", "report.rows live", "report.title live", "timeout live");
            assertThat(findDetail(vote, "report.extra")).startsWith(KeyStatus.NOT_CHECKED);
            assertThat(findDetail(vote, "report.title")).startsWith(ChangeForecast.REMOVED_BUT_READ);
            assertThat(vote("lazy", "report.rows: 7").outcome())
                    .as("the removal of a key whose bean never worked")
                    .isEqualTo("accepted");

            Started.release(server, context, valid);
            assertThat(Started.awaitStatus(context, "report.rows", KeyStatus.Effect.LIVE))
                    .endsWith("once that bean is created");
            assertThat(context.getBeanFactory().getSingletonNames()).doesNotContain(Report.class.getName(), "helper");
            assertThat(context.getBean(Report.class).rows).isEqualTo(8);
            Started.release(server, context, valid.replace("8", "9"));
            Started.awaitStatus(context, "report.rows", KeyStatus.Effect.RESTART_REQUIRED);
        }
    }

    @Test
    void unsetVariable_isNamed_withoutFailingReleasedPipelines() throws Exception {
        try (var context = run("unset", "shop.labels: {old: 'a ${KNOWN_TEMPLATE}'}")) {
            String text = """
                    shop.labels: {host: 'http://${QUOTA_HOST}/', old: 'b ${KNOWN_TEMPLATE}',
                      fallback: '${QUOTA_PORT:80}', template: 'Hello ${who}'}
                    """;
            String warning = KeyStatus.VARIABLE_UNSET + "QUOTA_HOST";
            VoteResponse vote = vote("unset", text);
            assertThat(findDetail(vote, "shop.labels.host")).startsWith(warning);
            assertThat(vote.forecast()).hasSize(4).noneMatch(VoteResponse.Key::warning);

            Started.release(server, context, text + "shop.hosts: ['${PATH}', '$${LITERAL}', '{secret}a${PART_OF_IT}']");
            assertThat(Started.awaitStatus(context, "shop.labels.host", KeyStatus.Effect.LIVE))
                    .startsWith(warning);
            assertThat(context.getBean(Config.class).keyStatuses())
                    .filteredOn(each -> each.detail().startsWith(KeyStatus.VARIABLE_UNSET))
                    .hasSize(1);
        }
    }

    private static String findDetail(VoteResponse vote, String key) {
        return Objects.requireNonNull(vote.forecast()).stream()
                .filter(each -> each.key().equals(key))
                .findFirst()
                .orElseThrow()
                .detail();
    }

    @ConfigurationProperties("sse")
    record Events(String path, int timeout) {}

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnProperty("sse.enabled")
    @EnableConfigurationProperties(Events.class)
    static class EventsFeature {}

    @Test
    void settingsOfAFeature_waitForItsSwitch_unlessTheyAreMisspelled() throws Exception {
        server.put(Started.ENVIRONMENT, "switch", FILE, "sse.enabled: false");
        try (var context = Started.app(
                server, "switch", Application.class, "spring.main.sources=" + EventsFeature.class.getName())) {
            assertThat(describe(vote("switch", "sse: {enabled: false, path: /a}")))
                    .containsExactly("sse.path not_read! ");
            assertThat(describe(
                            vote("switch", "{sse: {enabled: true, path: /a, timeuot: 1, server.port: 1}, other: 1}")))
                    .containsExactlyInAnyOrder(
                            "sse.enabled restart_required",
                            "sse.path restart_required",
                            "sse.server.port not_read! ",
                            "sse.timeuot not_read! did you mean sse.timeout?",
                            "other not_read! ");

            Started.release(server, context, "sse.enabled: true");
            Started.release(server, context, "sse: {enabled: true, path: /b}");
            assertThat(Started.awaitStatus(context, "sse.path", KeyStatus.Effect.RESTART_REQUIRED))
                    .contains("sse.enabled");
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnProperty("spring.messages.enabled")
    static class FeatureWithMetadata {}

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnProperty("opaque.enabled")
    static class FeatureWithoutDeclarations {}

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnProperty("sse.enabled")
    static class EventsMonitor {}

    static class MailSender {
        @Value("${mail.host}")
        String host = "";
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnProperty("mail.enabled")
    @Import(MailSender.class)
    static class MailFeature {
        @Bean
        @ConfigurationProperties("mail.signing")
        Signing mailSigning(@Value("${mail.port:25}") int port) {
            return new Signing();
        }
    }

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    @Import({
        FeatureWithMetadata.class,
        FeatureWithoutDeclarations.class,
        EventsFeature.class,
        EventsMonitor.class,
        MailFeature.class
    })
    static class Features {}

    @Test
    void keyBesideASwitch_waitsOnlyIfItIsDeclared_orNothingIs() throws Exception {
        server.put(Started.ENVIRONMENT, "features", FILE, "sse.enabled: false");
        try (var context = Started.app(server, "features", Features.class)) {
            String text = """
                    spring.messages: {enabled: true, ttl: 1s, cache-duration: 1s}
                    opaque: {enabled: true, anything: 1}
                    sse: {enabled: true, route: /a}
                    mail: {enabled: true, host: h, port: 1, signing.secret: s, postage: 1}
                    """;
            VoteResponse vote = vote("features", text);
            assertThat(describe(vote))
                    .filteredOn(each -> !each.endsWith("restart_required"))
                    .containsExactlyInAnyOrder(
                            "spring.messages.ttl not_read! ", "sse.route not_read! ", "mail.postage not_read! ");
            assertThat(context.isRunning()).isTrue();
        }
    }

    @Test
    void keyOfAnAbsentLibrary_isNotSuggested() throws Exception {
        try (var context = run("absent", "discount: 1")) {
            assertThat(describe(vote("absent", "{discount: 1, spring.datasource.max-pool-size: 5}")))
                    .containsExactly("spring.datasource.max-pool-size not_read! ");
            assertThat(context.isRunning()).isTrue();
        }
    }

    @Test
    void removalOfAKey_thatALowerSourceSetsToTheSameValue_isLive() throws Exception {
        server.put(Started.ENVIRONMENT, "same", FILE, "{discount: 1, pinned: 1}");
        var builder = new SpringApplicationBuilder(Application.class).properties("discount=1");
        try (var context = Started.app(
                "same",
                builder,
                "attune.endpoints=" + server.endpoint(),
                "attune.token=" + server.token(),
                "pinned=1")) {
            assertThat(describe(vote("same", "greeting: hi")))
                    .containsExactly("discount live", "greeting live", "pinned overridden");
            assertThat(context.isRunning()).isTrue();
        }
    }

    static class Hasher {
        final int hash;

        Hasher(Signing signing) {
            hash = signing.secret.hashCode();
        }
    }

    @Test
    void valueThatTwoBeansCopy_namesBoth() throws Exception {
        server.put(Started.ENVIRONMENT, "copies", FILE, "signing.secret: a");
        try (var context =
                Started.app(server, "copies", Application.class, "spring.main.sources=" + Hasher.class.getName())) {
            Started.release(server, context, "signing.secret: b");
            assertThat(Started.awaitStatus(context, "signing.secret", KeyStatus.Effect.UNKNOWN))
                    .contains("signer", "Hasher");
            assertThat(context.getBean(Hasher.class).hash).isEqualTo("a".hashCode());
        }
    }

    @Test
    void removalOfALogLevelOrAWholeMapEntry_isNoWarning() throws Exception {
        String text = "{logging.level.com.shop: debug, shop: {page-size: 1, labels.a.b: x, regions.eu.endpoint: e}}";
        try (var context = run("entries", text)) {
            assertThat(describe(vote("entries", "shop.page-size: 1")))
                    .containsExactly(
                            "logging.level.com.shop live", "shop.labels.a.b live", "shop.regions.eu.endpoint live");
            assertThat(describe(vote("entries", "shop.regions.eu.endpiont: e")))
                    .filteredOn(each -> each.contains(ChangeForecast.REMOVED_BUT_READ))
                    .hasSize(2);
            assertThat(context.getBean(Shop.class).labels).hasSize(1);
        }
    }

    @Test
    void referenceToAPlainKey_isChecked_butNoneThatCanRevealASecret() throws Exception {
        String base = """
                {word: lots, via: '${host.token}', pinned: 2, dollar: $, greeting: hi}
                ---
                {spring.config.activate.on-profile: blue, db-password: '{secret}hunter3'}
                """;
        server.put(Started.ENVIRONMENT, "plain", FILE, base);
        try (var context = Started.app(
                server,
                "plain",
                Application.class,
                "host.token=hunter2",
                "pinned=hunter4",
                "spring.profiles.active=blue")) {
            String stored = Objects.requireNonNull(
                            context.getBean(Config.class).snapshot().files().get(FILE))
                    .text()
                    .toUtf8();
            assertThat(describe(vote("plain", stored.replace("hi}", "'${word} of ${spring.application.name}'}"))))
                    .containsExactly("greeting live");
            assertThat(vote("plain", stored.replace("hi}", "hi, discount: '${word}'}"))
                            .summary())
                    .contains("rejected", "lots");
            for (String value :
                    List.of("${via}", "${pinned}", "${db-password}", "${dbpassword}", "${dollar}{host.token}"))
                assertThat(describe(vote("plain", stored.replace("hi}", "hi, discount: '" + value + "'}"))))
                        .as(value)
                        .containsExactly("discount unchecked! a dry run resolves no new placeholder");
        }
    }

    @Test
    void lookupInTheEnvironment_makesALiveKeyUnknown_unlessActuatorMadeIt() throws Exception {
        try (var context = run("lookup", "{discount: 1, greeting: a}")) {
            new EnvironmentEndpoint(context.getEnvironment(), List.of(), Show.NEVER).environment(null);
            assertThat(context.getEnvironment().getProperty("greeting")).isEqualTo("a");

            assertThat(describe(vote("lookup", "{discount: 2, greeting: b}")))
                    .containsExactly("discount live", "greeting unknown");
        }
    }

    @Test
    void sectionThatIsLeftEmpty_isNoWarning_unlessItIsUnknown() throws Exception {
        try (var context = run("section", "discount: 1")) {
            assertThat(describe(vote("section", "discount: 1\nlogging:\nnothing:")))
                    .containsExactlyInAnyOrder("logging not_read", "nothing not_read! ");
            assertThat(context.isRunning()).isTrue();
        }
    }

    static class Monitor {
        @Value("${workers:1}")
        int workers;
    }

    @Test
    void keyThatActsInOnlyOneBean_namesThatBean() throws Exception {
        server.put(Started.ENVIRONMENT, "partly", FILE, "workers: 1");
        try (ConfigurableApplicationContext context =
                Started.app(server, "partly", Application.class, "spring.main.sources=" + Monitor.class.getName())) {
            assertThat(vote("partly", "workers: 2").forecast())
                    .singleElement()
                    .asString()
                    .contains("restart_required", "Monitor already uses the new value");
            Started.release(server, context, "workers: 2");
            assertThat(context.getBean(Monitor.class).workers).isEqualTo(2);
            assertThat(context.getBean(Checkout.class).workers).isEqualTo(1);
        }
    }
}
