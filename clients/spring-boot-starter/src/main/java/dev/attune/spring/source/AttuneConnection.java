package dev.attune.spring.source;

import dev.attune.client.AttuneClient;
import dev.attune.client.HostIdentity;
import dev.attune.client.config.Config;
import dev.attune.client.config.ConfigChange;
import dev.attune.client.config.ConfigSnapshot;
import dev.attune.client.config.ConfigSubscriber;
import dev.attune.client.config.KeptKeys;
import dev.attune.client.signal.Signals;
import dev.attune.model.config.FileContent;
import dev.attune.model.config.InstanceSpec;
import dev.attune.model.text.UnreadableTextException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.context.aot.AbstractAotProcessor;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MutablePropertySources;
import org.springframework.core.env.PropertySource;
import org.springframework.util.ConcurrentReferenceHashMap;

/**
 * The application's connection to the server: one client, and one subscription per imported application. The property
 * sources also read through it after startup. Updates are paused until {@link #letGo}, so that startup sees one
 * snapshot. Thread-safe.
 */
public final class AttuneConnection implements AutoCloseable {
    private final AttuneProperties properties;
    private final ImportSettings settings;
    private final Map<String, String> defaultLabels;
    private final Map<String, Subscription> subscriptions = new ConcurrentSkipListMap<>();
    // The snapshot that the calling thread is validating, if any. It belongs to this connection, so it is not static.
    @SuppressWarnings("ThreadLocalUsage")
    private final ThreadLocal<@Nullable Trial> trial = new ThreadLocal<>();

    private final Map<ImportSelection, ImportedFiles> imports = new ConcurrentHashMap<>();
    // Keyed by equality, so that a file is parsed once, however many snapshots contain it.
    private final Map<FileContent, List<PropertyDocument>> documents = new ConcurrentReferenceHashMap<>();
    private final List<MutablePropertySources> environments = new CopyOnWriteArrayList<>();
    // Ahead-of-time processing contacts no server, and only creates empty property sources.
    private final boolean reading = !Boolean.getBoolean(AbstractAotProcessor.AOT_PROCESSING);

    private final Set<ImportSelection> selections = new HashSet<>();
    private final Map<String, ConfigSnapshot> active = new ConcurrentHashMap<>();
    private final Set<String> required = ConcurrentHashMap.newKeySet();
    private final KeyReadLog reads = new KeyReadLog();

    private volatile String application;
    private @Nullable AttuneClient client;
    // The application whose subscription has the feature flags; empty for none.
    private String flagApplication = "";
    private boolean closed;
    private boolean released;
    private volatile boolean starting;
    private volatile boolean hasStartTimeout;
    private HostIdentity.@Nullable Reservation stableId;

    /** A subscription, and the handle that pauses its updates during startup. */
    private record Subscription(Config config, Config.Registration hold, List<String> files) {}

    /**
     * Creates the connection without opening it.
     *
     * @param defaultLabels the labels that come from Spring's own settings
     */
    AttuneConnection(ImportSettings settings, Map<String, String> defaultLabels) {
        this.settings = settings;
        this.defaultLabels = defaultLabels;
        this.properties = settings.properties();
        this.application = properties.application() == null ? "" : properties.application();
    }

    /** Sets Spring's application name, which is used if the properties name no application. */
    void name(String springName) {
        if (application.isEmpty()) application = springName;
    }

    /** Returns the connection of an environment's imports, or null if there is none. */
    public static @Nullable AttuneConnection of(ConfigurableEnvironment environment) {
        return allOf(environment).stream().findFirst().orElse(null);
    }

    /** Returns the connection of an environment's imports, which must exist. */
    public static AttuneConnection required(ConfigurableEnvironment environment) {
        AttuneConnection found = of(environment);
        if (found != null) return found;
        throw new AttuneImportException(
                "spring.config.import: no attune: import (expected: the one that was there when the application was"
                        + " processed ahead of time)",
                "Bring the import back, or process the application ahead of time again without it.");
    }

    /** Returns all connections of an environment's imports. A refresh by another library can add one. */
    public static Set<AttuneConnection> allOf(ConfigurableEnvironment environment) {
        Set<AttuneConnection> all = new LinkedHashSet<>();
        for (PropertySource<?> each : environment.getPropertySources())
            // Decrypting libraries wrap each property source, but the wrapper returns the same underlying source.
            if (each.getSource() instanceof AttuneConnection connection) all.add(connection);
        return all;
    }

    /** Returns this connection's property sources in an environment, in order, even if they are wrapped. */
    public List<AttunePropertySource> sources(ConfigurableEnvironment environment) {
        List<AttunePropertySource> all = new ArrayList<>();
        for (PropertySource<?> each : environment.getPropertySources()) {
            AttunePropertySource own = each.getSource() == this ? source(each.getName()) : null;
            if (own != null) all.add(own);
        }
        return all;
    }

    /** Returns the property source with this name, or null if this connection has none. */
    public @Nullable AttunePropertySource source(String name) {
        for (ImportedFiles each : imports.values()) {
            AttunePropertySource found = each.source(name);
            if (found != null) return found;
        }
        return null;
    }

    ImportedFiles files(ImportSelection selection) {
        return imports.computeIfAbsent(selection, each -> new ImportedFiles(this, each));
    }

    /** Returns whether configuration is loaded from a server. */
    boolean isReading() {
        return reading;
    }

    /** Returns a file as Spring reads it. */
    List<PropertyDocument> documents(String name, FileContent file) {
        return documents.computeIfAbsent(
                file, each -> new DocumentReader(String.valueOf(properties.environment()), name).read(each));
    }

    public AttuneProperties properties() {
        return properties;
    }

    /** Returns the default application for imports that name none; empty if it is not configured. */
    public String application() {
        return application;
    }

    /** Returns the client, which is created on first use. */
    public synchronized AttuneClient client() {
        if (closed) throw new IllegalStateException("the connection to the server is closed");
        AttuneClient open = client;
        if (open == null) {
            open = newClient();
            client = open;
        }
        return open;
    }

    private AttuneClient newClient() {
        AttuneClient.Builder builder = AttuneClient.builder();
        try {
            builder.endpoints(properties.endpoints())
                    .signalInterval(settings.signals().interval());
            if (hasStartTimeout) builder.startTimeout(properties.start().timeout());
            String token = properties.token();
            Path file = properties.tokenFile();
            // An empty token counts as unset if there is a token file, because an empty variable often means "none".
            if (file == null || (token != null && !token.isEmpty())) builder.token(token);
            else builder.tokenFile(file);
            Path ca = properties.caFile();
            if (ca != null) builder.trustedCertificates(ca);
        } catch (IllegalArgumentException | UncheckedIOException | UnreadableTextException e) {
            throw new AttuneImportException(
                    "attune: " + e.getMessage(), "Correct the settings that begin with attune.");
        }
        if (!properties.start().localCopies() || Launch.isTraining()) builder.snapshotDirectory(null);
        else if (properties.start().directory() != null)
            builder.snapshotDirectory(properties.start().directory());
        return builder.build();
    }

    /** Returns an application's subscription. The first call waits for a response or uses the offline cache. */
    public synchronized Config config(String name) {
        Subscription open = subscriptions.get(name);
        if (open != null && (released || closed)) return open.config();
        List<String> files = selectedFiles(name);
        if (open == null || !open.files().equals(files)) {
            if (open != null) open.config().close();
            String[] names = files.toArray(new String[0]);
            ConfigSubscriber subscriber = required.contains(name) ? client() : client().optional();
            Config config =
                    isObserver() ? subscriber.observe(identify(name), names) : subscriber.config(identify(name), names);
            open = new Subscription(config, config.hold(), files);
            if (released) open.hold().close();
            subscriptions.put(name, open);
        }
        return open.config();
    }

    private InstanceSpec identify(String name) {
        InstanceSpec spec = isRestartable()
                ? InstanceIdentity.of(properties, name, defaultLabels, this::reserveId)
                        .restartable()
                : InstanceIdentity.of(properties, name, defaultLabels, InstanceIdentity::defaultId);
        if (!settings.readsFlags() || !name.equals(chooseFlagApplication())) return spec;
        flagApplication = name;
        return spec.readingFlags();
    }

    /** One subscription gets the flags, so that the process votes on them once. It is the one that reports the metrics. */
    private String chooseFlagApplication() {
        TreeSet<String> imported =
                selections.stream().map(ImportSelection::application).collect(Collectors.toCollection(TreeSet::new));
        return imported.isEmpty() || imported.contains(application) ? application : imported.first();
    }

    /** Returns the subscription that has the feature flags; empty without OpenFeature, or if they are turned off. */
    public synchronized Optional<Config> findFlagConfig() {
        return flagApplication.isEmpty() ? Optional.empty() : Optional.of(config(flagApplication));
    }

    /** A rollout recognizes a restarted instance by its id, so the id must not contain the process id. */
    private String reserveId() {
        if (stableId == null)
            stableId = HostIdentity.reserve(
                    Path.of(System.getProperty("java.io.tmpdir")), properties.environment() + "/" + application);
        return stableId.id();
    }

    ImportSettings settings() {
        return settings;
    }

    boolean isObserver() {
        return settings.observer();
    }

    boolean isRestartable() {
        return settings.restart().enabled() && !isObserver();
    }

    AttuneRestartProperties restartProperties() {
        return settings.restart();
    }

    /** Records that the start fails without the configuration of an application. */
    void require(String name) {
        required.add(name);
    }

    /** Records that the user has set the start timeout, so that no start waits longer. */
    void markStartTimeoutSet() {
        hasStartTimeout = true;
    }

    void setStarting(boolean starting) {
        this.starting = starting;
    }

    /** Closes the connection, unless the context is destroyed by a failed start, which is still to be reported. */
    public void closeUnlessStarting() {
        if (!starting) close();
    }

    /** Adds files to the subscription of their application. A narrower subscription is replaced on its next use. */
    synchronized void include(ImportSelection selection) {
        selections.add(selection);
    }

    /** Returns the names of the imported files of an application; none to subscribe to all its files. */
    private List<String> selectedFiles(String name) {
        Set<String> files = new TreeSet<>();
        for (ImportSelection selection : selections) {
            if (!selection.application().equals(name)) continue;
            String file = selection.exactFile();
            if (file == null) return List.of();
            files.add(file);
        }
        return List.copyOf(files);
    }

    /** Returns the record of who has read which key. */
    public KeyReadLog reads() {
        return reads;
    }

    /** Makes the property sources of an application show {@code snapshot}, instead of the SDK's newest snapshot. */
    public void activate(String name, ConfigSnapshot snapshot) {
        active.put(name, snapshot);
    }

    /** Returns the snapshot that the property sources of an application show. */
    public ConfigSnapshot activeSnapshot(String name) {
        return view(name, config(name));
    }

    boolean isActive(String name, ConfigSnapshot snapshot) {
        return snapshot.equals(active.get(name));
    }

    synchronized boolean isClosed() {
        return closed;
    }

    List<Config> listConfigs() {
        return subscriptions.values().stream().map(Subscription::config).toList();
    }

    /** Returns the imported applications by name. */
    public Collection<String> applications() {
        return List.copyOf(subscriptions.keySet());
    }

    /**
     * Returns the metrics reporter of this process. It reports under the application's own name, or under the first
     * imported application if all imports are from other applications. There is none before the first import, or for an observer.
     */
    public Optional<Signals> signals() {
        return isObserver() ? Optional.empty() : findOwnConfig().map(Config::signals);
    }

    /** Returns the time between two reports of metrics. */
    public Duration signalInterval() {
        return settings.signals().interval();
    }

    /** Returns the subscription that stands for this process. */
    Optional<Config> findOwnConfig() {
        String own = application;
        if (!subscriptions.containsKey(own))
            own = subscriptions.keySet().stream().findFirst().orElse("");
        return own.isEmpty() ? Optional.empty() : Optional.of(config(own));
    }

    /** Returns the snapshot that the calling thread is validating, or else the active snapshot. */
    ConfigSnapshot view(String name, Config config) {
        Trial now = trial.get();
        if (now != null && now.application().equals(name)) return now.state();
        ConfigSnapshot applied = active.get(name);
        return applied != null ? applied : config.snapshot();
    }

    /** Returns why Spring Boot cannot read a release that a change brings to the imported files of an application. */
    public Optional<String> findUnreadable(String name, ConfigChange change) {
        return listImports(name)
                .flatMap(each -> each.findUnreadable(change).stream())
                .findFirst();
    }

    /** Returns whether a change adds a placeholder to any imported document of an application, active or not. */
    public boolean addsPlaceholder(String name, ConfigChange change) {
        return !listNewPlaceholders(name, change).isEmpty();
    }

    /** Returns the keys for which {@link #addsPlaceholder} is true. */
    public List<String> listNewPlaceholders(String name, ConfigChange change) {
        return listNewPlaceholders(name, change, key -> true, key -> true);
    }

    /** Like {@link #listNewPlaceholders(String, ConfigChange)}, but omits placeholders whose names are unset or safe. */
    List<String> listNewPlaceholders(
            String name, ConfigChange change, Predicate<String> isSet, Predicate<String> isUnsafe) {
        return listImports(name)
                .flatMap(each -> each.listNewPlaceholders(change, isSet, isUnsafe).stream())
                .toList();
    }

    /**
     * Returns the keys that a change sets or removes, as the server or Spring reads the files. A list has one name, and so has a file
     * without keys. A file that is added or deleted is named too.
     */
    public Set<String> listWrittenKeys(String name, ConfigChange change) {
        Set<String> keys = new HashSet<>();
        listImports(name).forEach(each -> keys.addAll(each.changed(change)));
        for (String file : change.changedFiles()) {
            keys.addAll(change.changedKeys(file));
            if (!change.before().files().containsKey(file)
                    || !change.after().files().containsKey(file)) keys.add(file);
        }
        return keys.stream().map(KeptKeys::nameOf).collect(Collectors.toSet());
    }

    Stream<ImportedFiles> listImports(String name) {
        return imports.values().stream()
                .filter(each -> each.selection().application().equals(name));
    }

    /** Runs a reader of the environment while only the calling thread sees {@code state}. */
    public <T> T trying(String name, ConfigSnapshot state, Supplier<T> reader) {
        return trying(name, new ConfigChange(config(name).snapshot(), state), reader);
    }

    /** Runs a reader while the calling thread sees a new snapshot. {@link #trial} reports which values changed. */
    public <T> T trying(String name, ConfigChange change, Supplier<T> reader) {
        Map<ImportedFiles, Set<String>> changed = new HashMap<>();
        for (ImportedFiles each : imports.values()) {
            if (!each.selection().application().equals(name)) continue;
            each.makeRoom(change.after(), environments);
            changed.put(each, each.changed(change));
        }
        return read(new Trial(name, change.after(), changed), reader);
    }

    /** Runs {@code reader} while the calling thread sees {@code snapshot}. Its reads do not mark keys as used. */
    public <T extends @Nullable Object> T inspect(String name, ConfigSnapshot snapshot, Supplier<T> reader) {
        return read(new Trial(name, snapshot, Map.of()), reader);
    }

    private <T extends @Nullable Object> T read(Trial view, Supplier<T> reader) {
        Trial outer = trial.get();
        trial.set(view);
        try {
            return reader.get();
        } finally {
            if (outer == null) trial.remove();
            else trial.set(outer);
        }
    }

    /** Returns the calling thread's trial, or null if the thread reads the active snapshot. */
    public @Nullable Trial trial() {
        return trial.get();
    }

    /** Applies the active profiles to the order of the files. */
    void orderFiles(ConfigurableEnvironment environment) {
        Activation activation = new Activation(environment);
        imports.values().forEach(each -> each.order(environment, activation));
    }

    /** Starts updating the property sources of this environment, which must be complete. */
    public void follow(ConfigurableEnvironment environment) {
        Activation activation = new Activation(environment);
        imports.values().forEach(each -> each.follow(environment, activation));
        environments.add(environment.getPropertySources());
    }

    /** Resumes updates. Call this after all validators are registered. */
    public synchronized void letGo() {
        released = true;
        subscriptions.values().forEach(each -> each.hold().close());
    }

    /** Closes the subscriptions and the connection. The last values stay readable. */
    @Override
    public synchronized void close() {
        if (closed) return;
        closed = true;
        // The client goes first, because it knows whether the application ends because of a change.
        if (client != null) client.close();
        subscriptions.values().forEach(each -> each.config().close());
        try {
            if (stableId != null) stableId.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
