package dev.attune.spring.source;

import org.springframework.boot.context.config.ConfigDataResource;

/** A resolved import location: a selection of files, and the connection that reads them. */
final class AttuneConfigDataResource extends ConfigDataResource {
    private final AttuneConnection connection;
    private final ImportSelection selection;
    private final boolean optional;

    AttuneConfigDataResource(AttuneConnection connection, ImportSelection selection, boolean optional) {
        super(optional || selection.profile() != null);
        this.connection = connection;
        this.selection = selection;
        this.optional = optional;
        connection.include(selection);
        // A test may publish its first file after the start.
        if (!optional && !Launch.isSpringTest()) connection.require(selection.application());
    }

    AttuneConnection connection() {
        return connection;
    }

    ImportSelection selection() {
        return selection;
    }

    /** Returns whether the application may start without this import. */
    boolean isOptional() {
        return optional;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof AttuneConfigDataResource that && selection.equals(that.selection);
    }

    @Override
    public int hashCode() {
        return selection.hashCode();
    }

    @Override
    public String toString() {
        return selection.sourceName();
    }
}
