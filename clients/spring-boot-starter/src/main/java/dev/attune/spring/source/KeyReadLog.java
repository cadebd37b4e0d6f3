package dev.attune.spring.source;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.util.ClassUtils;

/**
 * Records who looks up which key in the imported files, including keys that are not set. This decides which beans a
 * release refreshes and which keys need a restart. Thread-safe.
 */
public final class KeyReadLog {
    private static final int KEYS_MAX = 100_000;

    private final Map<String, Set<KeyReader>> readers = new ConcurrentHashMap<>();
    // The keys that were looked up, by their letters and digits, which all spellings of a name share.
    private final Map<String, Set<String>> spellings = new ConcurrentHashMap<>();

    // Each application has its own log, so the field is not static.
    @SuppressWarnings("ThreadLocalUsage")
    private final ThreadLocal<@Nullable Deque<KeyReader>> stack = new ThreadLocal<>();

    private final List<Consumer<String>> observers = new CopyOnWriteArrayList<>();
    private final boolean hasSpringCloud =
            ClassUtils.isPresent("org.springframework.cloud.bootstrap.BootstrapConfiguration", null);
    private volatile KeyReader fallback = KeyReader.EARLY;
    private volatile Predicate<String> inCreation = bean -> false;

    /**
     * The code that looked up a key.
     *
     * @param bean the bean that was being created; empty for the constants
     */
    public record KeyReader(String kind, String bean) {
        /** The starter itself. */
        public static final KeyReader IGNORED = new KeyReader("ignored", "");

        /** Code that runs before the application context is prepared, such as an {@code EnvironmentPostProcessor} or the logging system. */
        public static final KeyReader EARLY = new KeyReader("early", "");

        /** Code outside beans during startup, such as a condition. */
        public static final KeyReader STARTUP = new KeyReader("startup", "");

        /** Code that runs after startup. */
        public static final KeyReader RUNTIME = new KeyReader("runtime", "");

        /** A listener of a release. */
        public static final KeyReader LISTENER = new KeyReader("listener", "");

        /** Returns whether the key was read while a bean was created. */
        public boolean isBean() {
            return !bean.isEmpty();
        }
    }

    /** Sets the reader of lookups outside bean creation. */
    public void attributeOtherReadsTo(KeyReader reader) {
        fallback = reader;
    }

    /** Attributes the lookups of the calling thread to a bean for as long as {@code stillInCreation} holds for it. */
    public void beginBean(String bean, Predicate<String> stillInCreation) {
        inCreation = stillInCreation;
        currentReader();
        frames().push(new KeyReader("bean", bean));
    }

    /** Runs {@code action} and attributes its lookups to {@code reader}, except those of beans that it creates. */
    public void runAs(KeyReader reader, Runnable action) {
        Deque<KeyReader> outer = stack.get();
        stack.remove();
        frames().push(reader);
        try {
            action.run();
        } finally {
            if (outer == null) stack.remove();
            else stack.set(outer);
        }
    }

    private Deque<KeyReader> frames() {
        Deque<KeyReader> frames = stack.get();
        if (frames == null) {
            frames = new ArrayDeque<>();
            stack.set(frames);
        }
        return frames;
    }

    private KeyReader currentReader() {
        Deque<KeyReader> frames = stack.get();
        if (frames == null) return fallback;
        // Spring has no callback for the end of a failed creation, so finished beans are removed here.
        for (KeyReader top = frames.peek(); top != null; top = frames.peek()) {
            if (!top.isBean() || inCreation.test(top.bean())) return top;
            frames.pop();
        }
        stack.remove();
        return fallback;
    }

    void record(String key) {
        KeyReader reader = currentReader();
        if (reader.equals(KeyReader.IGNORED) || (reader.equals(KeyReader.EARLY) && isDecrypting())) return;
        Set<KeyReader> known = readers.get(key);
        if (known == null ? isFull() : known.contains(reader)) return;
        if (reader.equals(KeyReader.RUNTIME) && isListing()) return;
        if (known == null) {
            known = readers.computeIfAbsent(key, each -> ConcurrentHashMap.newKeySet());
            spellings
                    .computeIfAbsent(lettersOf(key), each -> new CopyOnWriteArraySet<>())
                    .add(key);
        }
        if (known.add(reader)) observers.forEach(each -> each.accept(key));
    }

    /** Spring Cloud reads every key at startup, only to find the encrypted values. */
    private boolean isDecrypting() {
        return hasSpringCloud && isCalledFrom("org.springframework.cloud.bootstrap.encrypt.");
    }

    /** These endpoints read every key, only to show or compare the values. */
    private static boolean isListing() {
        return isCalledFrom(
                "org.springframework.boot.actuate.env.",
                "org.springframework.cloud.context.refresh.",
                "dev.attune.spring.actuate.");
    }

    private static boolean isCalledFrom(String... classNamePrefixes) {
        return StackWalker.getInstance()
                .walk(frames -> frames.anyMatch(
                        each -> Stream.of(classNamePrefixes).anyMatch(each.getClassName()::startsWith)));
    }

    /** Passes a key to {@code observer}, on the reading thread, whenever the key gets a new reader. */
    public void observe(Consumer<String> observer) {
        observers.add(observer);
    }

    /** Returns the keys that were looked up, in order. */
    public List<String> listKeys() {
        return readers.keySet().stream().sorted().toList();
    }

    /** Returns whether the log has stopped accepting new keys. */
    public boolean isFull() {
        return readers.size() >= KEYS_MAX;
    }

    /** Returns the readers of those names that were looked up, in any spelling. */
    public Map<ConfigurationPropertyName, Set<KeyReader>> findReaders(Set<ConfigurationPropertyName> names) {
        Map<ConfigurationPropertyName, Set<KeyReader>> found = new HashMap<>();
        for (ConfigurationPropertyName name : names)
            for (String key : spellings.getOrDefault(lettersOf(name.toString()), Set.of()))
                if (PropertyDiff.nameOf(key).equals(name))
                    found.computeIfAbsent(name, each -> new HashSet<>()).addAll(readers.getOrDefault(key, Set.of()));
        return found;
    }

    /** Returns how the application spells a key, if none of its lookups finds this spelling. Only kebab case finds all. */
    public Optional<String> findRequiredSpelling(String key) {
        ConfigurationPropertyName name = PropertyDiff.nameOf(key);
        List<String> lookups = spellings.getOrDefault(lettersOf(key), Set.of()).stream()
                .filter(each -> PropertyDiff.nameOf(each).equals(name))
                .toList();
        boolean found = lookups.stream().anyMatch(each -> each.equals(key) || ConfigurationPropertyName.isValid(each));
        return found ? Optional.empty() : lookups.stream().findFirst();
    }

    private static String lettersOf(String key) {
        StringBuilder letters = new StringBuilder(key.length());
        for (int i = 0; i < key.length(); i++) {
            char each = Character.toLowerCase(key.charAt(i));
            if ((each >= 'a' && each <= 'z') || (each >= '0' && each <= '9')) letters.append(each);
        }
        return letters.toString();
    }
}
