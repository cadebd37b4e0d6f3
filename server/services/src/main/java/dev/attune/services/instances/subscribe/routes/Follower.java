package dev.attune.services.instances.subscribe.routes;

import dev.attune.model.config.ConfigUpdate;

/** Receives the events of one subscriber, for the list of instances. Thread-safe; never blocks. */
public interface Follower {
    /** Ignores all events, for a subscriber without an instance id. */
    Follower NOBODY = new Follower() {
        @Override
        public void offered(ConfigUpdate update) {}

        @Override
        public void left() {}
    };

    /** Records that this update was sent to the subscriber. */
    void offered(ConfigUpdate update);

    /** Records whether the subscriber is waiting for updates, and so can be a canary. At first, it is not. */
    default void setListening(boolean listening) {}

    /** Records that the subscription has ended. Later calls have no effect. */
    void left();
}
