package dev.attune.e2e.model;

import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** The applications of the test. Each has one config file. */
enum App {
    SHOP("app.yaml"),
    MAIL("app.properties");

    static final Set<App> ALL = Collections.unmodifiableSet(EnumSet.allOf(App.class));

    final String file;

    App(String file) {
        this.file = file;
    }

    List<Key> keys() {
        return Stream.of(Key.values()).filter(key -> key.app == this).toList();
    }

    @Override
    public String toString() {
        return Words.of(this);
    }
}
