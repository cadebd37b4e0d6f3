package dev.attune.services.files.policies;

import dev.attune.model.Bytes;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.SystemKeys;
import dev.attune.services.base.keyspace.StoreView;
import java.util.List;

/** The kinds of {@link ManualOverride}. Their keys continue with the environment, the application, and the key or policy. */
public enum OverrideKind {
    KILL_SWITCH("tune/switch"),
    PIN("tune/pin"),
    PAUSE("tune/pause");

    private final String folder;

    OverrideKind(String folder) {
        this.folder = folder;
    }

    /** A stored override. Its path has only the parts that its kind needs. */
    public record Entry(List<String> path, ManualOverride override) {
        /** Returns a part of the path, or an empty string. */
        public String part(int index) {
            return index < path.size() ? path.get(index) : "";
        }
    }

    /** Returns the start of the system keys, without a slash at its end. */
    public String folder() {
        return folder;
    }

    public Bytes key(List<String> path) {
        return SystemKeys.of(folder + "/" + String.join("/", path));
    }

    /** Returns the active overrides of an environment or application. An empty name stands for all. */
    public List<Entry> list(StoreView view, String environment, String application, long nowMillis) {
        return view
                .range(KeyRange.prefix(
                        key(application.isEmpty() ? List.of(environment) : List.of(environment, application))))
                .stream()
                .map(each -> new Entry(
                        List.of(each.key()
                                .toUtf8()
                                .substring(folder.length() + 2)
                                .split("/", 3)),
                        ManualOverride.decode(each.value())))
                .filter(each -> environment.isEmpty() || each.part(0).equals(environment))
                .filter(each -> application.isEmpty() || each.part(1).equals(application))
                .filter(each -> each.override.holds(nowMillis))
                .toList();
    }
}
