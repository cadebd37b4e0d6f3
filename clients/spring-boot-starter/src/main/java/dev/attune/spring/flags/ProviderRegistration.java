package dev.attune.spring.flags;

import dev.attune.openfeature.AttuneProvider;
import dev.openfeature.sdk.Client;
import dev.openfeature.sdk.FeatureProvider;
import dev.openfeature.sdk.NoOpProvider;
import dev.openfeature.sdk.OpenFeatureAPI;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Registers Attune's provider with OpenFeature for one application context, unless the application has set a provider of its own. */
public final class ProviderRegistration implements AutoCloseable {
    private final OpenFeatureAPI api;
    private final @Nullable AttuneProvider provider;
    // Null unless the default provider belongs to another context, as in tests.
    private @Nullable String domain;

    /** @param provider null to register none */
    public ProviderRegistration(OpenFeatureAPI api, @Nullable AttuneProvider provider) {
        this.api = api;
        this.provider = provider;
        if (provider == null) return;
        synchronized (ProviderRegistration.class) {
            FeatureProvider present = api.getProvider();
            if (present instanceof AttuneProvider other && other.isRunning()) {
                domain = "attune-" + UUID.randomUUID();
                api.setProviderAndWait(domain, provider);
            } else if (present instanceof AttuneProvider || present.getClass() == NoOpProvider.class) {
                api.setProviderAndWait(provider);
            }
        }
    }

    /** Returns a client of the context's provider, or of the application's own. */
    public Client createClient() {
        return domain == null ? api.getClient() : api.getClient(domain);
    }

    /** The default provider keeps its last flags, for the rest of the application's shutdown. */
    @Override
    public void close() {
        if (provider != null) provider.shutdown();
        if (domain != null) api.setProvider(domain, new NoOpProvider());
    }
}
