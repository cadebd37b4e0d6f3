package dev.attune.facades.nacos;

import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;

/** Encodes the two lists of a long poll: the client's configurations, and those that have changed. */
final class ListeningForm {
    /** The batch size of Nacos clients. */
    static final int KEYS_MAX = 3_000;

    private static final String FIELD = "\u0002";
    private static final String LINE = "\u0001";

    private ListeningForm() {}

    /** Parses the request, and returns the MD5 of the client's content by configuration. */
    static Map<ConfigKey, String> read(String text) {
        Map<ConfigKey, String> has = new LinkedHashMap<>();
        for (String line : text.split(LINE, KEYS_MAX + 2)) {
            if (line.isEmpty()) continue;
            String[] fields = line.split(FIELD, 5);
            if (fields.length < 3 || fields.length > 4 || has.size() == KEYS_MAX)
                throw new AttuneException(
                        ErrorCode.INVALID_ARGUMENT,
                        "Listening-Configs: invalid probeModify (expected: at most " + KEYS_MAX
                                + " lines of dataId, group, MD5 and namespace)");
            has.put(new ConfigKey(fields[0], fields[1], fields.length == 4 ? fields[3] : ""), fields[2]);
        }
        return has;
    }

    /** Returns the response body that lists the changed configurations; empty for none. */
    static String write(Collection<ConfigKey> changed) {
        StringBuilder text = new StringBuilder();
        for (ConfigKey each : changed) {
            text.append(each.dataId()).append(FIELD).append(each.group());
            if (!each.tenant().isEmpty()) text.append(FIELD).append(each.tenant());
            text.append(LINE);
        }
        return URLEncoder.encode(text.toString(), StandardCharsets.UTF_8);
    }
}
