package dev.attune.facades;

import dev.attune.access.Principal;
import dev.attune.config.release.ReadingApplication;
import dev.attune.http.memory.HeapSizes;
import dev.attune.http.memory.MemoryPool;
import dev.attune.http.memory.Reservation;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.config.ConfigUpdate;
import dev.attune.model.config.FileContent;
import dev.attune.model.config.InstanceSpec;
import dev.attune.services.instances.InstanceRegistry;
import dev.attune.services.instances.subscribe.routes.Follower;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** A client of one application, as the list of instances shows it. Callable from any thread. */
public final class ListedInstance {
    private static final int FILES_MAX = 1_000;
    private static final int FIXED_BYTES = 1_024;
    private static final int FILE_BYTES = 256;

    private final MemoryPool memory;
    private final Reservation held;
    private final InstanceRegistry instances;
    private final Principal caller;
    private final String peer;
    // Null if the labels did not fit in the memory budget. Guarded by this.
    private @Nullable InstanceSpec spec;
    // Guarded by this. The updates have no file contents, which would outlive their place in the memory budget.
    private final Map<String, ConfigUpdate> given = new TreeMap<>();
    private final Set<String> files = new TreeSet<>();
    private Follower entry = Follower.NOBODY;
    private boolean gone;
    private int listeners;

    public ListedInstance(InstanceRegistry instances, MemoryPool memory, Principal caller, InstanceSpec spec) {
        this(instances, memory, caller, spec, "");
    }

    /** @param peer the address that its connection comes from */
    public ListedInstance(
            InstanceRegistry instances, MemoryPool memory, Principal caller, InstanceSpec spec, String peer) {
        this.peer = peer;
        this.instances = instances;
        this.caller = caller;
        this.memory = memory;
        this.held = memory.reservation();
        gone = !reserve(FIXED_BYTES + HeapSizes.estimate(spec.labels()));
        this.spec = gone ? null : spec;
    }

    private boolean reserve(long more) {
        return memory.admitOptional(more) && held.tryResize(held.bytes() + more);
    }

    /** Returns false after {@link #left}, or if the node had no memory to list this client. The client is still served. */
    public synchronized boolean isListed() {
        return !gone;
    }

    /** Records that the client requests these files too. */
    public synchronized void addFiles(Collection<String> more) {
        if (gone || spec == null) return;
        int before = files.size();
        for (String file : more)
            if (files.size() < FILES_MAX && !files.contains(file) && reserve(FILE_BYTES + HeapSizes.estimate(file)))
                files.add(file);
        if (files.size() > before) register(spec);
    }

    /** Sets the {@link ReadingApplication} of a client that reveals it only by what it listens to. */
    public synchronized void assignTo(String application) {
        if (gone || spec == null || ReadingApplication.of(spec).equals(application)) return;
        spec = ReadingApplication.assign(spec, application);
        if (!files.isEmpty()) register(spec);
    }

    private void register(InstanceSpec current) {
        // An entry's files are fixed, so another file needs a new entry.
        entry.left();
        entry = Follower.NOBODY;
        try {
            entry = instances.followsFor(caller, current, new TreeSet<>(files), peer);
            List<FileContent> all = given.values().stream()
                    .flatMap(each -> each.files().stream())
                    .toList();
            entry.setListening(listeners > 0);
            if (!all.isEmpty()) entry.offered(new ConfigUpdate(0, true, all, List.of()));
        } catch (AttuneException e) {
            // A caller who may not see an application is not listed in it. Its request is refused elsewhere.
        }
    }

    /** Records that the client waits for changes, until {@link #removeListener} is called as often. */
    public synchronized void addListener() {
        if (++listeners == 1) entry.setListening(true);
    }

    public synchronized void removeListener() {
        if (--listeners == 0) entry.setListening(false);
    }

    /** Records which release of this file the client received. Its other files are unchanged. */
    public synchronized void recordDelivery(String file, ConfigUpdate update) {
        addFiles(Set.of(file));
        if (!files.contains(file)) return;
        ConfigUpdate one = summarize(file, update);
        given.put(file, one);
        entry.offered(one);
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
        held.close();
        entry.left();
    }
}
