package dev.attune.services.base.audit;

import dev.attune.http.Json;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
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
        JsonNode old = Json.tree(Json.write(before));
        JsonNode next = Json.tree(Json.write(after));
        // A search must find each field, also if its values are cut off.
        List<String> changed = new ArrayList<>();
        for (String field : listFields(old, next)) {
            StringJoiner own = new StringJoiner(", ");
            compare(field, old.path(field), next.path(field), own);
            if (own.length() > 0) changed.add(field);
            changes.merge(own);
        }
        String text = changes.toString();
        return text.codePointCount(0, text.length()) <= LENGTH_MAX
                ? text
                : text.substring(0, text.offsetByCodePoints(0, LENGTH_MAX)) + "… (changed: "
                        + String.join(", ", changed) + ")";
    }

    private static void compare(String name, JsonNode before, JsonNode after, StringJoiner changes) {
        if (before.isObject() || after.isObject()) {
            for (String each : listFields(before, after))
                compare(name + "." + each, before.path(each), after.path(each), changes);
        } else if (before.isArray() || after.isArray()) {
            listMissing(after, before).forEach(each -> changes.add(name + "+=" + show(each, each)));
            listMissing(before, after).forEach(each -> changes.add(name + "-=" + show(each, each)));
        } else if (!show(before, after).equals(show(after, before)))
            changes.add(name + "=" + show(after, before) + " (before: " + show(before, after) + ")");
    }

    private static Set<String> listFields(JsonNode before, JsonNode after) {
        Set<String> fields = new LinkedHashSet<>(after.propertyNames());
        fields.addAll(before.propertyNames());
        return fields;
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
