package dev.attune.services.base.audit;

import dev.attune.http.Json;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.StringJoiner;
import tools.jackson.databind.JsonNode;

/** Describes an edit of settings for the audit log, as in {@code approvals=2 (before: 0), tags+=pci, tags-=draft}. */
public final class SettingsDiff {
    private static final int LENGTH_MAX = 2_000;

    private SettingsDiff() {}

    /** Returns the fields in which two records differ. Pass the records of the API, whose names users know. */
    public static String describe(Record before, Record after) {
        StringJoiner changes = new StringJoiner(", ").setEmptyValue("nothing changed");
        compare("", Json.tree(Json.write(before)), Json.tree(Json.write(after)), changes);
        String text = changes.toString();
        return text.codePointCount(0, text.length()) <= LENGTH_MAX
                ? text
                : text.substring(0, text.offsetByCodePoints(0, LENGTH_MAX)) + "…";
    }

    private static void compare(String name, JsonNode before, JsonNode after, StringJoiner changes) {
        if (before.isObject() || after.isObject()) {
            Set<String> fields = new LinkedHashSet<>();
            after.propertyNames().forEach(fields::add);
            before.propertyNames().forEach(fields::add);
            for (String each : fields)
                compare(name.isEmpty() ? each : name + "." + each, before.path(each), after.path(each), changes);
        } else if (before.isArray() || after.isArray()) {
            listMissing(after, before).forEach(each -> changes.add(name + "+=" + show(each, each)));
            listMissing(before, after).forEach(each -> changes.add(name + "-=" + show(each, each)));
        } else if (!show(before, after).equals(show(after, before)))
            changes.add(name + "=" + show(after, before) + " (before: " + show(before, after) + ")");
    }

    private static Set<JsonNode> listMissing(JsonNode list, JsonNode other) {
        Set<JsonNode> missing = new LinkedHashSet<>();
        list.forEach(missing::add);
        other.forEach(missing::remove);
        return missing;
    }

    /** The API omits default values. The other side tells whether that means {@code false}. */
    private static String show(JsonNode value, JsonNode other) {
        if (value.isMissingNode() || value.isNull()) return other.isBoolean() ? "false" : "unset";
        if (value.isContainer()) return value.toString();
        return value.asString("").isEmpty() ? "unset" : value.asString("");
    }
}
