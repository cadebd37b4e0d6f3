package dev.attune.services.instances.subscribe;

import java.lang.ref.SoftReference;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The views without subscribers, kept for clients that poll. They are outside the memory budget, so the garbage
 * collector may drop them. Not thread-safe.
 */
final class IdleViews {
    private static final int VIEWS_MAX = 16;
    private static final int NAMES_MAX = 32;

    private SoftReference<Map<ViewKey, View>> views = new SoftReference<>(new HashMap<>());

    void add(View view) {
        Map<ViewKey, View> kept = Objects.requireNonNullElseGet(views.get(), HashMap::new);
        if (kept.size() < VIEWS_MAX && view.key.files().size() <= NAMES_MAX) kept.put(view.key, view);
        views = new SoftReference<>(kept);
    }

    /** Removes and returns a view, or returns null. */
    @Nullable View take(ViewKey key) {
        Map<ViewKey, View> kept = views.get();
        return kept == null ? null : kept.remove(key);
    }

    void clear() {
        views.clear();
    }
}
