package dev.attune.spring.live;

import ch.qos.logback.core.ContextBase;
import ch.qos.logback.core.pattern.parser.Parser;
import ch.qos.logback.core.spi.ScanException;
import dev.attune.spring.source.KeyReadLog;
import dev.attune.spring.source.PropertyDiff;
import dev.attune.spring.source.PropertyView;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Method;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.Charset;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.text.SimpleDateFormat;
import java.time.Duration;
import java.time.format.DateTimeFormatter;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.springframework.boot.Banner;
import org.springframework.boot.SpringBootVersion;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.ansi.AnsiOutput;
import org.springframework.boot.cloud.CloudPlatform;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.context.ApplicationContext;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.Environment;
import org.springframework.core.io.FileSystemResource;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Rejects values that pass all properties classes, but on which Spring Boot fails at the next start. These are keys that
 * it reads without a properties class, and values that a component checks only when it is created.
 */
final class StartupRules {
    private static final String SERVER = "(management\\.)?server\\.";
    private static final String LOGBACK = "ch.qos.logback.classic.Logger";
    private static final String HEALTH_REGISTRY = "healthContributorRegistry";

    private static final int PORT_MAX = 65_535;

    private static final Map<String, String> CACHE_LIBRARIES = Map.of(
            "redis", "org.springframework.data.redis.cache.RedisCacheManager",
            "caffeine", "com.github.benmanes.caffeine.cache.Caffeine",
            "hazelcast", "com.hazelcast.core.HazelcastInstance",
            "couchbase", "com.couchbase.client.java.Cluster",
            "infinispan", "org.infinispan.Cache",
            "cache2k", "org.cache2k.Cache",
            "jcache", "javax.cache.Caching");

    private final ApplicationContext context;
    private final MetadataTypeChecker declaredTypes;

    /** Rules for keys that no properties bean binds. A rule takes precedence over the type in Spring's metadata. */
    private final List<Rule<?>> environmentRules = List.of(
            converts("spring\\.main\\.bannermode", Banner.Mode.class),
            converts("spring\\.main\\.webapplicationtype", WebApplicationType.class),
            converts("spring\\.main\\.cloudplatform", CloudPlatform.class),
            converts("spring\\.output\\.ansi\\.enabled", AnsiOutput.Enabled.class),
            converts("logging\\.charset\\.(console|file)", Charset.class),
            converts(
                    "spring\\.main\\.(lazyinitialization|logstartupinfo|allowcircularreferences|keepalive"
                            + "|allowbeandefinitionoverriding|registershutdownhook)|spring\\.threads\\.virtual\\.enabled"
                            + "|logging\\.registershutdownhook|management\\.(endpoint|health)\\.\\w+\\.enabled"
                            + "|spring\\.cloud\\.decryptenvironmentpostprocessor\\.enabled",
                    Boolean.class),
            converts("management\\.endpoint\\.\\w+\\.cache\\.timetolive", Duration.class),
            requires(
                    "spring\\.mandatoryfileencoding",
                    "the JVM's file.encoding",
                    name -> name.equalsIgnoreCase(System.getProperty("file.encoding"))),
            requiresEach("logging\\.structured\\.json\\.customizer", "classes on the class path", this::isClass),
            requires(
                    "management\\.endpoint(\\.\\w+\\.access|s\\.access\\.\\w+)",
                    "none, read-only or unrestricted",
                    value -> value.matches("(?i)none|read[-_]?only|unrestricted")),
            requires(
                    "logging\\.structured\\.format\\.\\w+",
                    "ecs, gelf, logstash or a class",
                    format -> format.matches("(?i)ecs|gelf|logstash") || isClass(format)),
            requires(
                    "logging\\.pattern\\.(console|file|level)",
                    "a Logback pattern",
                    pattern -> !isClass(LOGBACK) || LogbackSyntax.isValid(pattern)),
            requires(
                    "spring\\.profiles\\.(active|default|include)(\\[\\d+])?",
                    "profile names",
                    names -> names.matches("[\\p{L}\\d_.+@, -]+")),
            requires(
                    "spring\\.profiles",
                    "spring.config.activate.on-profile instead of this key",
                    value -> String.valueOf(SpringBootVersion.getVersion()).startsWith("2.")),
            requiresEach(
                    "spring\\.main\\.sources",
                    "classes on the class path",
                    name -> !name.matches(".*\\.[A-Z]\\w*") || isClass(name)),
            requires(
                    "logging\\.(logback\\.rollingpolicy|file)\\.(max(file)?size|totalsizecap)",
                    "a size such as 10MB",
                    size -> !isClass(LOGBACK) || size.matches("(?i)[+-]?\\d+\\s*([kmgt]?b)?s?")),
            requires("logging\\.config", "a file that exists", this::mayExist));

    /** Rules that apply only if a properties bean binds the key, which shows that the application has the component. */
    private final List<Rule<?>> componentRules = List.of(
            new Rule<>(
                    Pattern.compile(SERVER + "port"), Integer.class, "at most " + PORT_MAX, port -> port <= PORT_MAX),
            new Rule<>(
                    Pattern.compile("server\\.port"),
                    Integer.class,
                    "a free port",
                    port -> isAvailable("server", port)),
            new Rule<>(
                    Pattern.compile("management\\.server\\.port"),
                    Integer.class,
                    "a free port",
                    port -> isAvailable("management.server", port)),
            requires(SERVER + "address", "an address of this host", address -> canBind(address, 0)),
            requires(
                    "management\\.server\\.address",
                    "a management.server.port too",
                    address -> hasProperty("management.server.port")),
            requires("server\\.servlet\\.contextpath", "a path that starts with /", path -> path.startsWith("/")),
            requires(
                    SERVER + "ssl\\.(keystore|truststore|certificate|certificateprivatekey|trustcertificate)",
                    "a file that exists",
                    this::mayExist),
            requires(
                    "spring\\.(datasource|flyway|liquibase)\\.(url|hikari\\.jdbcurl)",
                    "a URL that starts with jdbc:",
                    url -> url.startsWith("jdbc:")),
            requires(
                    "spring\\.(datasource(\\.hikari)?|flyway|liquibase)\\.driverclassname",
                    "a class on the class path",
                    this::isClass),
            requires(
                    "spring\\.jpa\\.databaseplatform",
                    "a class on the class path",
                    name -> !name.contains(".") || isClass(name)),
            requires(
                    "spring\\.(data\\.)?redis\\.url",
                    "a redis:// or rediss:// URL",
                    url -> url.matches("rediss?://.+")),
            requires(
                    "spring\\.(data\\.)?mongodb\\.uri",
                    "a mongodb:// or mongodb+srv:// URI",
                    uri -> uri.matches("mongodb(\\+srv)?://.+")),
            requires(
                    "spring\\.datasource\\.hikari\\.transactionisolation",
                    "a constant such as TRANSACTION_READ_COMMITTED",
                    level -> level.matches(
                            "(?i)\\d+|TRANSACTION_(NONE|READ_(UN)?COMMITTED|REPEATABLE_READ|SERIALIZABLE|SQL_SERVER_\\w+)")),
            requires("spring\\.mvc\\.servlet\\.path", "a path that starts with /", path -> path.startsWith("/")),
            requires(
                    "spring\\.(mvc|webflux)\\.format\\.(date|time|datetime)",
                    "iso, iso-offset or a date pattern",
                    format -> format.matches("(?i)iso(-?offset)?")
                            || DateTimeFormatter.ofPattern(format, Locale.ROOT) != null),
            requires(
                    "spring\\.jackson\\.propertynamingstrategy",
                    "a constant such as SNAKE_CASE, or a class",
                    name -> name.matches("[A-Z_]+") || isClass(name)),
            requiresEach(
                    "spring\\.sql\\.init\\.(schema|data)locations",
                    "files that exist",
                    location -> isSetTo("spring.sql.init.mode", "never") || mayExist(location)),
            requiresEach(
                    "management\\.endpoints\\.web\\.exposure\\.(in|ex)clude",
                    "endpoint ids or *",
                    id -> id.matches("\\*|[a-z][a-zA-Z0-9.-]*")),
            requires(
                    "management\\.endpoint\\.health\\.group\\.\\w+\\.additionalpath",
                    "server:PATH or management:PATH",
                    path -> path.matches("(?i)(server|management):.+")),
            requires(
                    "management\\.endpoints\\.web\\.cors\\.allow(edorigins|credentials)",
                    "no credentials for the origin *",
                    value -> !isSetTo("management.endpoints.web.cors.allowed-origins", "*")
                            || !isSetTo("management.endpoints.web.cors.allow-credentials", "true")),
            requires(
                    "server\\.ssl\\.enabled",
                    "a key store, a certificate or a bundle too",
                    value -> !Boolean.parseBoolean(value)
                            || Stream.of("key-store", "key-store-type", "certificate", "bundle")
                                    .anyMatch(each -> hasProperty("server.ssl." + each))
                            || hasOwnSslSetup()),
            requires(
                    "server\\.ssl\\.keystore(password)?",
                    "a key store that opens with its password",
                    value -> mayOpenKeyStore()),
            requires(
                    SERVER + "ssl\\.bundle",
                    "a bundle below spring.ssl.bundle",
                    name -> isSslBundle(name) || hasOwnSslSetup()),
            requires("spring\\.datasource\\.type", "a DataSource class", this::isDataSource),
            requires(
                    "spring\\.cache\\.type",
                    "a cache whose library is on the class path",
                    type -> isClass(CACHE_LIBRARIES.getOrDefault(type.toLowerCase(Locale.ROOT), Map.class.getName()))),
            requiresEach(
                    "management\\.endpoint\\.health\\.group\\.\\w+\\.(in|ex)clude",
                    "names of health contributors",
                    this::mayBeHealthContributor),
            requires("spring\\.jackson\\.dateformat", "a date pattern or a class", this::isDateFormat));

    /** @param keys matches names in lower case and without dashes */
    private record Rule<T>(Pattern keys, Class<T> type, String expected, Predicate<T> accepts) {
        boolean covers(ConfigurationPropertyName key) {
            return keys.matcher(key.toString().replace("-", "")).matches();
        }

        void check(ConfigurationPropertyName key, Binder values) {
            // The value stays out of the message, because a URL can hold a password.
            if (!values.bind(key, Bindable.of(type)).map(this::isValid).orElse(true))
                throw new IllegalArgumentException(
                        key + ": the next start would fail on this value (expected: " + expected + ")");
        }

        private boolean isValid(T value) {
            try {
                return accepts.test(value);
            } catch (IllegalArgumentException unparsable) {
                return false;
            }
        }
    }

    StartupRules(ApplicationContext context, KeyReadLog reads, SpringMetadata metadata) {
        this.declaredTypes = new MetadataTypeChecker(context, reads, metadata);
        this.context = context;
    }

    /**
     * Throws an exception that names the first key with an invalid value.
     *
     * @param boundKeys the changed keys that a properties bean binds
     */
    void check(PropertyDiff diff, Set<ConfigurationPropertyName> boundKeys) {
        Binder values = diff.newValues().binder();
        Rule<String> imports = requiresEach(
                "spring\\.config\\.import",
                "files that exist",
                location -> !location.matches("(classpath:|file:)[^\\[$;]*[^/\\]]") || mayExist(location));
        for (ConfigurationPropertyName key : diff.findChangedDirectives())
            if (imports.covers(key))
                diff.newValues().sources().forEach(source -> imports.check(key, new Binder(source)));
        for (ConfigurationPropertyName key : diff.changedNames()) {
            for (Rule<?> rule : environmentRules) if (rule.covers(key)) rule.check(key, values);
            if (!boundKeys.contains(key) && environmentRules.stream().noneMatch(rule -> rule.covers(key)))
                declaredTypes.check(key, values);
            for (Rule<?> rule : componentRules)
                if (boundKeys.contains(key) && rule.covers(key) && !isDisabled(key.getParent(), values))
                    rule.check(key, values);
        }
    }

    private static boolean isDisabled(ConfigurationPropertyName component, Binder values) {
        return values.bind(component.append("enabled"), Bindable.of(String.class))
                .map("false"::equalsIgnoreCase)
                .orElse(false);
    }

    private static <T> Rule<T> converts(String keys, Class<T> type) {
        return new Rule<>(Pattern.compile(keys), type, type.getSimpleName(), value -> true);
    }

    /** Spring Boot treats an empty text as no value. */
    private static Rule<String> requires(String keys, String expected, Predicate<String> accepts) {
        return new Rule<>(
                Pattern.compile(keys), String.class, expected, value -> value.isBlank() || accepts.test(value.strip()));
    }

    /** Covers both forms of a list: comma-separated and indexed. */
    private static Rule<String> requiresEach(String keys, String expected, Predicate<String> accepts) {
        return requires(
                keys + "(\\[\\d+])?",
                expected,
                list -> Arrays.stream(list.split(","))
                        .map(String::strip)
                        .filter(each -> !each.isEmpty())
                        .allMatch(accepts));
    }

    private boolean isSetTo(String key, String value) {
        return value.equalsIgnoreCase(context.getEnvironment().getProperty(key));
    }

    /** Checks local JKS and PKCS12 files only. */
    private boolean mayOpenKeyStore() {
        Environment settings = context.getEnvironment();
        String location = settings.getProperty("server.ssl.key-store", "");
        String password = settings.getProperty("server.ssl.key-store-password", "");
        String type = settings.getProperty("server.ssl.key-store-type", "JKS");
        if (!location.matches("(classpath|file):.+")
                || password.isEmpty()
                || !type.matches("(?i)JKS|PKCS12")
                || hasProperty("server.ssl.bundle")
                || hasProperty("server.ssl.certificate")
                || hasOwnSslSetup()) return true;
        try (InputStream content = context.getResource(location).getInputStream()) {
            KeyStore.getInstance(type).load(content, password.toCharArray());
            return true;
        } catch (IOException | GeneralSecurityException unreadable) {
            return false;
        }
    }

    private boolean isSslBundle(String name) {
        PropertyView values = PropertyView.current((ConfigurableEnvironment) context.getEnvironment());
        return Stream.of("jks", "pem")
                .anyMatch(type -> values.hasValueBelow(PropertyDiff.nameOf("spring.ssl.bundle." + type + "." + name)));
    }

    /** Returns whether a bean from outside Spring Boot may supply certificates. */
    private boolean hasOwnSslSetup() {
        return Arrays.stream(context.getBeanDefinitionNames())
                .map(name -> context.getType(name, false))
                .filter(type -> type != null && !type.getName().startsWith("org.springframework.boot."))
                .flatMap(type -> ClassUtils.getAllInterfacesForClassAsSet(type).stream())
                .anyMatch(type ->
                        type.getSimpleName().matches("Ssl.*|(WebServerFactory|TomcatConnector|\\w+Server)Customizer"));
    }

    /** The application's own ports are free once it has stopped. */
    private boolean isAvailable(String server, int port) {
        Environment settings = context.getEnvironment();
        Integer own = settings.getProperty("local.server.port", Integer.class);
        return port <= 0
                || own == null
                || own == port
                || settings.getProperty("local.management.port", Integer.class, own) == port
                || canBind(settings.getProperty(server + ".address", ""), port);
    }

    /** The socket neither listens nor connects. */
    private static boolean canBind(String address, int port) {
        try (Socket socket = new Socket()) {
            socket.setReuseAddress(true);
            socket.bind(address.isBlank() ? new InetSocketAddress(port) : new InetSocketAddress(address, port));
            return true;
        } catch (IOException unavailable) {
            return false;
        }
    }

    /** Checks local locations only. Inline certificates and other protocols pass. */
    private boolean mayExist(String location) {
        if (location.contains("*")) return true;
        if (location.startsWith("classpath:") || location.startsWith("file:"))
            return context.getResource(location).exists();
        return location.contains(":")
                || location.contains("-----BEGIN")
                || new FileSystemResource(location).exists()
                || context.getResource("classpath:" + location).exists();
    }

    private boolean hasProperty(String key) {
        return context.getEnvironment().containsProperty(key);
    }

    private boolean isClass(String name) {
        return ClassUtils.isPresent(name, context.getClassLoader());
    }

    /** A contributor that a setting turns on may not exist until the next start. */
    private boolean mayBeHealthContributor(String path) {
        String name = path.replaceFirst("/.*", "");
        Environment settings = context.getEnvironment();
        if (name.matches("\\*?|(liveness|readiness)State")
                || !context.containsBean(HEALTH_REGISTRY)
                || settings.getProperty(
                        "management.health." + name.toLowerCase(Locale.ROOT) + ".enabled", Boolean.class, false)
                || !settings.getProperty("management.endpoint.health.validate-group-membership", Boolean.class, true))
            return true;
        // The registry's type differs between Spring Boot 3 and 4.
        Object registry = context.getBean(HEALTH_REGISTRY);
        Method lookup = ClassUtils.getMethod(registry.getClass(), "getContributor", String.class);
        ReflectionUtils.makeAccessible(lookup);
        return ReflectionUtils.invokeMethod(lookup, registry, name) != null;
    }

    private boolean isDataSource(String name) {
        return DataSource.class.isAssignableFrom(ClassUtils.resolveClassName(name, context.getClassLoader()));
    }

    private boolean isDateFormat(String format) {
        return isClass(format)
                || !new SimpleDateFormat(format, Locale.ROOT).toPattern().isEmpty();
    }

    /** A separate class, because Logback is optional. */
    private static final class LogbackSyntax {
        static boolean isValid(String pattern) {
            try {
                Parser<Object> parser = new Parser<>(pattern);
                parser.setContext(new ContextBase());
                return parser.parse() != null;
            } catch (ScanException | IllegalStateException malformed) {
                return false;
            }
        }
    }
}
