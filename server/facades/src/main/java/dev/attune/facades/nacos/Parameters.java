package dev.attune.facades.nacos;

import dev.attune.http.Request;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import java.net.URLDecoder;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The parameters of an HTTP request. Nacos takes each of them from the form or from the query. */
final class Parameters {
    /** Every parameter that a route reads. */
    static final List<String> NAMES = List.of(
            "accessToken",
            "username",
            "password",
            "dataId",
            "group",
            "groupName",
            "tenant",
            "namespaceId",
            "tag",
            "content",
            "desc",
            "src_user",
            "srcUser",
            "casMd5",
            "betaIps",
            "beta",
            "show",
            "type",
            "types",
            "appName",
            "config_tags",
            "configTags",
            "use",
            "effect",
            "search",
            "config_detail",
            "configDetail",
            "pageNo",
            "pageSize",
            "nid",
            "Listening-Configs");

    private static final int ENTRIES_MAX = 1_000;
    private static final String FORM = "application/x-www-form-urlencoded";
    private static final Pattern CHARSET = Pattern.compile("charset=\"?([^;\" ]+)");

    private final Request request;
    private final NacosApi api;
    private final Charset charset;
    private final Map<String, String> form = new HashMap<>();

    Parameters(Request request, NacosApi api) {
        this.request = request;
        this.api = api;
        String type = request.header("Content-Type").orElse(FORM).toLowerCase(Locale.ROOT);
        this.charset = findCharset(type);
        if (request.body().isEmpty() || !type.startsWith(FORM)) return;
        for (String pair : split("form", new String(request.body().unsafeArray(), charset), "&")) {
            int equals = pair.indexOf('=');
            if (equals > 0) form.putIfAbsent(decode(pair.substring(0, equals)), decode(pair.substring(equals + 1)));
        }
    }

    /** Splits a form or a list, or fails with {@code INVALID_ARGUMENT} if it has too many entries. */
    static List<String> split(String name, String text, String separator) {
        String[] entries = text.split(separator, ENTRIES_MAX + 1);
        if (entries.length > ENTRIES_MAX)
            throw new AttuneException(ErrorCode.INVALID_ARGUMENT, name + ": more than " + ENTRIES_MAX + " entries");
        return List.of(entries);
    }

    private static Charset findCharset(String contentType) {
        Matcher named = CHARSET.matcher(contentType);
        try {
            return named.find() ? Charset.forName(named.group(1)) : StandardCharsets.UTF_8;
        } catch (IllegalArgumentException e) {
            throw new AttuneException(
                    ErrorCode.INVALID_ARGUMENT, "Content-Type: an unknown charset (expected: UTF-8)", e);
        }
    }

    private String decode(String text) {
        try {
            return URLDecoder.decode(text, charset);
        } catch (IllegalArgumentException e) {
            throw new AttuneException(ErrorCode.INVALID_ARGUMENT, "form: a percent sign that encodes nothing", e);
        }
    }

    NacosApi api() {
        return api;
    }

    /** Returns the value of a parameter, or the empty string if it is absent. */
    String get(String name) {
        String value = form.get(name);
        return value == null ? request.query(name).orElse("") : value;
    }

    /** Returns the value of a parameter that the versions of the API spell differently. */
    String get(String name, String otherName) {
        String value = get(name);
        return value.isEmpty() ? get(otherName) : value;
    }

    /** Returns the header of this name, or else the parameter. */
    String headerOrParameter(String name) {
        return request.header(name).orElseGet(() -> get(name));
    }

    String require(String name) {
        String value = get(name);
        if (value.isEmpty())
            throw new AttuneException(
                    ErrorCode.INVALID_ARGUMENT, NacosErrors.MISSING + " '" + name + "' is not present");
        return value;
    }

    /** Returns a positive number. */
    int number(String name, int fallback) {
        String value = get(name);
        if (value.isEmpty()) return fallback;
        try {
            int number = Integer.parseInt(value);
            if (number >= 1) return number;
        } catch (NumberFormatException e) {
            // Reported below, without repeating the input.
        }
        throw new AttuneException(ErrorCode.INVALID_ARGUMENT, name + ": not a number (expected: 1 or more)");
    }

    String namespace() {
        String namespace = get(api.namespaceParameter());
        // Ignoring the old name would address the public namespace instead.
        if (namespace.isEmpty() && !get("tenant").isEmpty())
            throw new AttuneException(
                    ErrorCode.INVALID_ARGUMENT, "tenant: not a parameter of this API (expected: namespaceId)");
        return namespace;
    }

    ConfigKey key() {
        return new ConfigKey(require("dataId"), require(api.groupParameter()), namespace());
    }
}
