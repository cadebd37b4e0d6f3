package dev.attune.services.files.secrets;

import dev.attune.config.diff.ProfileKeys;
import dev.attune.config.edit.NamedValue;
import dev.attune.config.format.Document;
import dev.attune.config.release.StoredRelease;
import dev.attune.model.config.Coordinate;
import dev.attune.services.base.memory.NodeLimits;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Recognizes the keys that name the account of a secret, such as {@code db.username} for {@code db.password}. Keys may start with a profile. */
public final class UserNames {
    private static final Pattern ENDING = Pattern.compile(
            "(user(name|id|dn)?|login|account(name|id|sid)?|principal|(manager|bind)dn|(client|app|role|key)id|accesskey(id)?)$");

    private UserNames() {}

    /** Returns those with another plaintext value in a later release, also among its references. */
    public static List<String> listChanged(Coordinate file, StoredRelease earlier, StoredRelease later) {
        Map<String, String> then = readValues(file, earlier);
        Map<String, String> now = readValues(file, later);
        return Stream.concat(then.keySet().stream(), now.keySet().stream())
                .distinct()
                .filter(name -> !Objects.equals(then.get(name), now.get(name)))
                .filter(name -> ENDING.matcher(toField(name)).find())
                .filter(name -> Secrets.tokens(now.getOrDefault(name, "")).isEmpty())
                .sorted()
                .toList();
    }

    /** Returns whether a secret's key starts as that of a user name does. */
    public static boolean belongsTo(String user, String secret) {
        String start = ENDING.matcher(toField(user)).replaceFirst("");
        return start.isEmpty() ? !secret.contains(".") : toField(secret).startsWith(start);
    }

    private static String toField(String name) {
        return new NamedValue(name.substring(name.lastIndexOf(':') + 1), "").field();
    }

    private static Map<String, String> readValues(Coordinate file, StoredRelease release) {
        Document content = Document.storedOrBinary(
                file.file(), release.formatOf(file.file()), release.release().text(), NodeLimits.parsing());
        Map<String, String> values = new HashMap<>(release.bindings());
        ProfileKeys.read(content)
                .ifPresentOrElse(
                        values::putAll,
                        () -> NamedValue.list(content).forEach(each -> values.put(each.key(), each.value())));
        return values;
    }
}
