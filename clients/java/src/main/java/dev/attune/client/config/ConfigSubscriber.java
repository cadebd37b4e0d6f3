package dev.attune.client.config;

import dev.attune.model.config.InstanceSpec;

/**
 * Subscribes to the configuration of applications. Each method blocks the calling thread until a node has responded, or
 * until it falls back to the offline cache of an earlier run. {@link Config#source} reports which case applied.
 *
 * <p>If there is no configuration, the methods of {@code AttuneClient} throw a {@link MissingConfigException}. Those of
 * {@code AttuneClient.optional()} return an empty configuration, which gets its values when they arrive.
 */
public interface ConfigSubscriber {
    /**
     * Reads the configuration of an application and subscribes to its updates.
     *
     * @param instance the identity of this process, and the application whose configuration it reads
     * @param files file names, highest precedence first; none for all files of the application
     */
    Config config(InstanceSpec instance, String... files);

    /**
     * Subscribes like {@link #config}, but as an observer, such as a dashboard or a developer's laptop. An observer
     * gets every update and is listed, but it never votes, nobody waits for it, and it reports nothing.
     */
    Config observe(InstanceSpec instance, String... files);

    /**
     * Subscribes like {@link #config}, but for an agent that applies the configuration to another process. Before this
     * method returns, the participant prepares and applies the initial configuration, which comes from the server or
     * the offline cache. If the participant rejects it, the returned configuration is empty and
     * {@link Config#rejectedUpdate} has the reason. Do not call this method from a listener.
     */
    Config supervise(InstanceSpec instance, ConfigParticipant participant, String... files);
}
