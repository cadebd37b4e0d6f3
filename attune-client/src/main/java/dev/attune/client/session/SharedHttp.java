package dev.attune.client.session;

import java.net.ProxySelector;
import java.net.http.HttpClient;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.Map;
import java.util.WeakHashMap;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * One HTTP client of the JDK for all sessions that would make the same: each has a thread that waits for its sockets, and that
 * ends only when the client is collected. Connections and credentials are not shared. Safe for all threads.
 */
final class SharedHttp {

    private static final Map<HttpClient, Settings> IN_USE = new WeakHashMap<>();

    /** All that a client takes in when it is made. */
    private record Settings(Duration timeout, SSLContext tls, @Nullable ProxySelector proxies) {}

    private SharedHttp() {}

    /** @param tls null for the JDK's default trust */
    static synchronized HttpClient client(Duration timeout, @Nullable SSLContext tls) {
        Settings wanted = new Settings(timeout, tls == null ? defaultTrust() : tls, ProxySelector.getDefault());
        for (Map.Entry<HttpClient, Settings> each : IN_USE.entrySet())
            if (each.getValue().equals(wanted)) return each.getKey();
        HttpClient made = HttpClient.newBuilder()
                .connectTimeout(timeout)
                .sslContext(wanted.tls)
                .executor(Runnable::run)
                .build();
        IN_USE.put(made, wanted);
        return made;
    }

    private static SSLContext defaultTrust() {
        try {
            return SSLContext.getDefault();
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("Java's own settings of TLS cannot be used", e);
        }
    }
}
