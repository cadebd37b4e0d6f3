package dev.attune.e2e.model;

/** The config keys of the test. There are so few that the steps of a sequence often meet. */
enum Key {
    /** The key that the policy tunes. */
    POOL(App.SHOP),
    TIMEOUT(App.SHOP),
    ROUTE(App.SHOP),
    /** The secret. */
    PASSWORD(App.SHOP),
    BATCH(App.MAIL),
    RETRIES(App.MAIL),
    DELAY(App.MAIL);

    /** The value of a key that its file lacks. */
    static final int ABSENT = 0;

    /** The value that the policy gives {@link #POOL} under load. */
    static final int TUNED = 4;

    final App app;

    Key(App app) {
        this.app = app;
    }

    /** Returns whether steps may remove the key. No file becomes empty. */
    boolean isOptional() {
        return this == TIMEOUT || this == ROUTE || this == RETRIES || this == DELAY;
    }

    @Override
    public String toString() {
        return Words.of(this);
    }
}
