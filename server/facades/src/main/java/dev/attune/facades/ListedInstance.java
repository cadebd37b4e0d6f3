package dev.attune.facades;

import dev.attune.access.Principal;
import dev.attune.centre.instances.InstanceRegistry;
import dev.attune.centre.subscribe.Follower;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.config.ConfigUpdate;
import dev.attune.model.config.FileContent;
import dev.attune.model.config.InstanceSpec;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** A client of one application, as the list of instances shows it. Callable from any thread. */
public final class ListedInstance {
    private final InstanceRegistry instances;
    private final Principal caller;
    private final InstanceSpec spec;
    // Guarded by this. The updates have no file contents, which would outlive their place in the memory budget.
    private final Map<String, ConfigUpdate> given = new TreeMap<>();
    private final Set<String> files = new TreeSet<>();
    private Follower entry = Follower.NOBODY;
    private boolean gone;

    public ListedInstance(InstanceRegistry instances, Principal caller, InstanceSpec spec) {
        this.instances = instances;
        this.caller = caller;
        this.spec = spec;
    }

    /** It asks for these files too. */
    public synchronized void asks(Collection<String> more) {
        if (gone || !files.addAll(more)) return;
        // The list says what an instance asks for, so a further file makes a new entry.
        entry.left();
        entry = Follower.NOBODY;
        try {
            entry = instances.follows(caller, spec, Set.copyOf(files));
            given.values().forEach(entry::offered);
        } catch (AttuneException e) {
            // Whoever may not see an application is not listed there. Its question is refused elsewhere.
        }
    }

    /** It was given what an update has of this file, and keeps what it has of others. */
    public synchronized void given(String file, ConfigUpdate update) {
        ConfigUpdate one = summarize(file, update);
        given.put(file, one);
        if (files.contains(file)) entry.offered(one);
        else asks(Set.of(file));
    }

    /** Returns which release of one file an update has, without the content. */
    public static ConfigUpdate summarize(String file, ConfigUpdate update) {
        for (FileContent each : update.files())
            if (each.file().equals(file))
                return new ConfigUpdate(update.revision(), false, List.of(dropContent(each)), List.of());
        boolean removed = update.complete() || update.removed().contains(file);
        return new ConfigUpdate(update.revision(), false, List.of(), removed ? List.of(file) : List.of());
    }

    private static FileContent dropContent(FileContent file) {
        return new FileContent(
                file.file(), file.cluster(), file.release(), file.revision(), file.sha256(), Bytes.EMPTY, null);
    }

    public synchronized void left() {
        gone = true;
        entry.left();
    }
}
