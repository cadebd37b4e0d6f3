package dev.attune.e2e.campaign.writes;

import java.io.IOException;
import java.lang.reflect.Constructor;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;

/** The SDK of this build, or that of a distribution in a class loader of its own. */
public final class SdkVersion {
    private final Constructor<?> subscriptions;

    private SdkVersion(Class<?> subscription) {
        this.subscriptions = subscription.getConstructors()[0];
    }

    /** See {@link SdkSubscription}. */
    record Client(
            Predicate<BiConsumer<Map<String, String>, Boolean>> subscribe,
            BooleanSupplier connected,
            AutoCloseable connection) {}

    public static SdkVersion ofThisBuild() {
        return new SdkVersion(SdkSubscription.class);
    }

    /** Loads the SDK of an unpacked distribution. */
    public static SdkVersion of(Path distribution) throws IOException, ClassNotFoundException {
        List<URL> path = new ArrayList<>();
        try (var jars = Files.newDirectoryStream(distribution.resolve("lib"), "attune-{client,model}-*.jar")) {
            for (Path each : jars) path.add(each.toUri().toURL());
        }
        path.add(SdkSubscription.class.getProtectionDomain().getCodeSource().getLocation());
        ClassLoader loader = new URLClassLoader(path.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
        return new SdkVersion(loader.loadClass(SdkSubscription.class.getName()));
    }

    @SuppressWarnings("unchecked") // The class has these interfaces in every class loader.
    Client connect(
            List<String> endpoints,
            String token,
            String address,
            boolean servesRequests,
            Function<Map<String, String>, String> validate,
            Function<Map<String, String>, String> apply)
            throws ReflectiveOperationException {
        Object client = subscriptions.newInstance(endpoints, token, address, servesRequests, validate, apply);
        return new Client(
                (Predicate<BiConsumer<Map<String, String>, Boolean>>) client, (BooleanSupplier) client, (AutoCloseable)
                        client);
    }
}
