package dev.attune.facades.apollo;

import static dev.attune.model.config.MaskedSecrets.MASK;

import dev.attune.access.Permission;
import dev.attune.access.Principal;
import dev.attune.access.Verb;
import dev.attune.api.warnings.WarningCode;
import dev.attune.config.edit.KeyEdit;
import dev.attune.config.edit.KeyEdits;
import dev.attune.config.edit.SecretMarks;
import dev.attune.config.format.Document;
import dev.attune.config.format.Format;
import dev.attune.config.settings.FileSettings;
import dev.attune.facades.ContentListLimit;
import dev.attune.facades.ReleaseMessage;
import dev.attune.facades.TagAttributes;
import dev.attune.http.Accidents;
import dev.attune.http.BlockingHandler;
import dev.attune.http.Json;
import dev.attune.http.Reply;
import dev.attune.http.Request;
import dev.attune.http.RequestMemory;
import dev.attune.http.Route;
import dev.attune.http.RouteTable;
import dev.attune.http.Routes;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.MaskedSecrets;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.base.memory.NodeLimits;
import dev.attune.services.files.read.FileListing;
import dev.attune.services.files.read.FileService;
import dev.attune.services.files.read.FileView;
import dev.attune.services.write.settings.SettingsService;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.util.RawValue;

/** The part of Apollo's management API that build tools call: the items of a namespace, and its releases. */
final class ManagementRoutes implements Routes {
    /** The path prefix of the management API. */
    static final String PREFIX = "/openapi/";

    static final String PRODUCTION = "PRO";

    private static final String NAMESPACES = PREFIX + "v1/envs/{env}/apps/{app}/clusters/{cluster}/namespaces";
    private static final String NAMESPACE = NAMESPACES + "/{namespace}";
    private static final String OPERATOR = "operator";
    private static final String CREATE = "createIfNotExists";
    private static final String WITH_ITEMS = "fillItemDetail";
    private static final int PAGE_SIZE = 50;
    private static final long ITEM_BYTES = 448;
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern(
                    "yyyy-MM-dd'T'HH:mm:ss.SSSxx", Locale.ROOT)
            .withZone(ZoneOffset.UTC);

    // In Apollo, the namespace of a cluster starts empty and gets its items one by one, and clients name each namespace
    // that they read.
    private static final Set<WarningCode> SETTING = Set.of(WarningCode.HIDES_KEYS);
    // Deleting the last item empties a draft, which its release saves again.
    private static final Set<WarningCode> EMPTYING = Set.of(WarningCode.HIDES_KEYS, WarningCode.EMPTY_CONTENT);

    private final String environment;
    private final FileService files;
    private final SettingsService settings;
    private final Drafts drafts;

    /** @param environment the environment that Apollo's {@code PRO} maps to; others keep their names */
    ManagementRoutes(String environment, FileService files, SettingsService settings, Drafts drafts) {
        this.settings = settings;
        this.environment = environment;
        this.files = files;
        this.drafts = drafts;
    }

    @Override
    public void mount(RouteTable table) {
        table.add(Route.get(NAMESPACES, Permission.KNOWN, "apolloNamespaces", this::namespaces)
                .query(WITH_ITEMS, "false omits the items")
                .query(DraftStatus.FIELD, "true compares the draft with the release"));
        table.add(Route.get(NAMESPACE, Permission.KNOWN, "apolloNamespace", this::namespace)
                .query(WITH_ITEMS, "false omits the items")
                .query(DraftStatus.FIELD, "true compares the draft with the release"));
        table.add(Route.get(NAMESPACE + "/items", Permission.KNOWN, "apolloItems", this::items)
                .query("page", "from 0")
                .query("size", "items per page"));
        table.add(Route.post(
                NAMESPACE + "/items",
                Permission.KNOWN,
                "apolloNewItem",
                request -> set(request, Json.tree(request.body()).path("key").asString(""), Presence.ABSENT)));
        for (String path : List.of("/items/{key}", "/encodedItems/{key}")) {
            boolean encoded = path.startsWith("/encoded");
            table.add(item("GET", path, request -> one(request, key(request, encoded))));
            table.add(item(
                            "PUT",
                            path,
                            request -> set(
                                    request,
                                    key(request, encoded),
                                    request.queryFlag(CREATE) ? Presence.ANY : Presence.PRESENT))
                    .query(CREATE, "whether a missing item is created"));
            table.add(item("DELETE", path, request -> remove(request, key(request, encoded))));
        }
        table.add(Route.post(NAMESPACE + "/releases", Permission.KNOWN, "apolloRelease", this::release)
                .query(OPERATOR, "replaces releasedBy"));
        table.add(Route.get(
                NAMESPACE + "/releases/latest",
                Permission.KNOWN,
                "apolloLatest",
                request -> latest(request, file(request))));
    }

    private static Route item(String method, String path, BlockingHandler handler) {
        String name = "apolloItem" + method + (path.startsWith("/encoded") ? "Encoded" : "");
        return Route.of(method, NAMESPACE + path, Permission.KNOWN, name, handler)
                .body(Route.BODY_BYTES_CAP);
    }

    private static String key(Request request, boolean encoded) {
        String key = request.path("key");
        if (!encoded) return key;
        try {
            return new String(Base64.getUrlDecoder().decode(key), StandardCharsets.UTF_8);
        } catch (IllegalArgumentException e) {
            throw new AttuneException(ErrorCode.INVALID_ARGUMENT, "key: not Base64", e);
        }
    }

    private String environment(Request request) {
        String named = request.path("env");
        return named.equalsIgnoreCase(PRODUCTION) ? environment : named;
    }

    private Coordinate file(Request request) {
        try {
            return new Coordinate(
                    environment(request),
                    request.path("app"),
                    request.path("cluster"),
                    Namespaces.fileOf(request.path("namespace")));
        } catch (IllegalArgumentException e) {
            throw new AttuneException(ErrorCode.INVALID_ARGUMENT, String.valueOf(e.getMessage()), e);
        }
    }

    /** Returns the keys of a text, or all of it as one item. A value with a secret that the caller may not read is only the mask. */
    private Map<String, String> items(Principal caller, Coordinate file, Bytes text) {
        if (!Namespaces.isProperties(file.file())) return Map.of(Namespaces.CONTENT, text.toUtf8());
        Map<String, String> shown =
                files.keys(caller, file, Format.of(file.file()), text).orElse(Map.of());
        if (shown.values().stream().noneMatch(value -> value.contains(MASK))) return shown;
        Map<String, String> stored = Objects.requireNonNull(
                Document.stored(file.file(), text, NodeLimits.parsing()).keys());
        Map<String, String> items = new LinkedHashMap<>(shown);
        items.replaceAll((key, value) -> value.contains(MASK) && !value.equals(stored.get(key)) ? MASK : value);
        return items;
    }

    private Map<String, ObjectNode> items(Principal caller, Coordinate file) {
        return items(caller, file, drafts.listOpen(caller, file.environment()));
    }

    private Map<String, ObjectNode> items(Principal caller, Coordinate file, Drafts.OwnChanges open) {
        Drafts.Draft draft = drafts.of(caller, file, open);
        FileSettings stored = readSettings(caller, file);
        Map<String, ItemNote> notes = Namespaces.isProperties(file.file())
                ? ItemNote.readAll(draft.text())
                : Map.of(Namespaces.CONTENT, ItemNote.readTags(stored, file.cluster()));
        Map<String, ObjectNode> all = new LinkedHashMap<>();
        Map<String, String> values = items(caller, file, draft.text());
        RequestMemory.announce(ITEM_BYTES * values.size());
        values.forEach((key, value) ->
                all.put(key, notes.getOrDefault(key, ItemNote.NONE).toItem(key, value)));
        return all;
    }

    private FileSettings readSettings(Principal caller, Coordinate file) {
        return settings.file(caller, file.environment(), file.application(), file.file());
    }

    private ArrayNode json(Coordinate file, Map<String, ObjectNode> items) {
        items.values().forEach(item -> requireReadable(file, item));
        return Json.object().putArray("items").addAll(items.values());
    }

    /** Apollo has no separate field for a masked value, so a client would use the mask as the value. */
    private ObjectNode requireReadable(Coordinate file, ObjectNode item) {
        boolean masked = item.path("value").asString("").equals(MASK)
                || item.findPath("oldValue").asString("").equals(MASK);
        if (masked) throw refuseSecret(file, item.path("key").asString(""));
        return item;
    }

    private static AttuneException refuseSecret(Coordinate file, String key) {
        return new AttuneException(
                ErrorCode.PERMISSION_DENIED,
                MaskedSecrets.describe(
                        key + " in " + file.file(), file.environment() + "/" + file.application() + "/" + file.file()));
    }

    private Reply namespaces(Request request) {
        FileListing found =
                files.list(request.principal(), environment(request), request.path("app"), ReadLevel.LINEARIZABLE);
        Drafts.OwnChanges open = drafts.listOpen(request.principal(), environment(request));
        ArrayNode all = Json.object().putArray("all");
        long characters = 0L;
        for (FileListing.Entry each : found.files())
            if (each.file().cluster().equals(request.path("cluster")))
                characters = append(all, characters, describe(request, each.file(), open));
        return Reply.json(200, all);
    }

    /** Returns the size of the list with this namespace. */
    private static long append(ArrayNode list, long charactersBefore, ObjectNode namespace) {
        // As a tree, a namespace takes ten times as much memory.
        String text = Json.write(namespace).toUtf8();
        long characters = charactersBefore + text.length();
        if (characters > ContentListLimit.charactersMax())
            throw new AttuneException(
                    ErrorCode.TOO_LARGE,
                    "namespaces: more than " + ContentListLimit.charactersMax()
                            + " characters (expected: one request per namespace)");
        list.addRawValue(new RawValue(text));
        return characters;
    }

    private ObjectNode describe(Request request, Coordinate file, Drafts.OwnChanges open) {
        Principal caller = request.principal();
        boolean withItems = !request.query(WITH_ITEMS).orElse("").matches("(?i)false|off|no|0");
        boolean extended = request.query(DraftStatus.FIELD).orElse("").matches("(?i)true|on|yes|1");
        ObjectNode namespace = Json.object()
                .put("appId", file.application())
                .put("clusterName", file.cluster())
                .put("namespaceName", file.file().replaceFirst("\\.properties$", ""))
                .put("format", format(file.file()));
        Map<String, ObjectNode> plain = items(caller, file, open);
        Map<String, ObjectNode> items = extended ? markDraft(caller, file, namespace, plain) : plain;
        FileSettings stored = readSettings(caller, file);
        return namespace
                .put("isPublic", stored.shared())
                .put("comment", "")
                .set("items", json(file, withItems ? items : Map.of()));
    }

    private Map<String, ObjectNode> markDraft(
            Principal caller, Coordinate file, ObjectNode namespace, Map<String, ObjectNode> items) {
        Drafts.Released current = drafts.released(caller, file);
        int changed = DraftStatus.mark(items, current.base() == 0 ? Map.of() : items(caller, file, current.text()));
        namespace.putObject(DraftStatus.FIELD).put("isConfigHidden", false).put("itemModifiedCnt", changed);
        return items;
    }

    private static String format(String file) {
        return file.substring(file.lastIndexOf('.') + 1);
    }

    private Reply namespace(Request request) {
        Coordinate file = file(request);
        ObjectNode namespace = describe(request, file, drafts.listOpen(request.principal(), file.environment()));
        return Reply.json(200, namespace.put("namespaceName", request.path("namespace")));
    }

    private static ObjectNode named(Request request) {
        return Json.object()
                .put("appId", request.path("app"))
                .put("clusterName", request.path("cluster"))
                .put("namespaceName", request.path("namespace"));
    }

    private Reply items(Request request) {
        long number = Math.min(request.queryLong("page", 0), Integer.MAX_VALUE);
        long size = Math.min(request.queryLong("size", PAGE_SIZE), Integer.MAX_VALUE);
        if (size == 0) throw new AttuneException(ErrorCode.INVALID_ARGUMENT, "size: 0 (expected: 1 or more)");
        // Without paging parameters, the response has all items.
        boolean paged =
                request.query("page").isPresent() || request.query("size").isPresent();
        Map<String, ObjectNode> items = items(request.principal(), file(request));
        long limit = paged ? size : items.size();
        ObjectNode page = Json.object().put("page", number).put("size", limit).put("total", items.size());
        ArrayNode content = page.putArray("content");
        items.values().stream()
                .skip(number * size)
                .limit(limit)
                .forEach(item -> content.add(requireReadable(file(request), item)));
        return Reply.json(200, page);
    }

    private Reply one(Request request, String key) {
        Map<String, ObjectNode> items = items(request.principal(), file(request));
        ObjectNode item = items.get(key);
        if (item == null) throw new AttuneException(ErrorCode.NOT_FOUND, "There is no item " + key + ".");
        return Reply.json(200, requireReadable(file(request), item));
    }

    /** The state that an edit requires of its item. */
    private enum Presence {
        ABSENT,
        PRESENT,
        ANY
    }

    private static void require(Presence wanted, Coordinate file, Bytes text, String key) {
        boolean properties = Namespaces.isProperties(file.file());
        if (key.isEmpty() || !(properties || key.equals(Namespaces.CONTENT)))
            throw new AttuneException(
                    ErrorCode.INVALID_ARGUMENT,
                    "key: not allowed (expected: " + (properties ? "a name" : Namespaces.CONTENT) + ")");
        Map<String, String> keys = properties
                ? Document.stored(file.file(), text, NodeLimits.parsing()).keys()
                : null;
        boolean present = keys == null ? !text.isEmpty() : keys.containsKey(key);
        if (wanted == Presence.PRESENT && !present)
            throw new AttuneException(ErrorCode.NOT_FOUND, "There is no item " + key + ".");
        if (wanted == Presence.ABSENT && present)
            throw new AttuneException(ErrorCode.INVALID_ARGUMENT, "The item " + key + " already exists.");
    }

    private Reply set(Request request, String key, Presence wanted) {
        Coordinate file = file(request);
        JsonNode body = Json.tree(request.body());
        if (!body.hasNonNull("value") || body.get("value").isContainer())
            throw new AttuneException(ErrorCode.INVALID_ARGUMENT, "value: missing (expected: a string)");
        if (body.hasNonNull("key") && !body.get("key").asString("").equals(key))
            throw new AttuneException(ErrorCode.INVALID_ARGUMENT, "key: differs from the key in the path");
        String value = body.get("value").asString("");
        ItemNote note = ItemNote.of(body);
        // A note that is too long must be refused before the draft changes.
        if (!Namespaces.isProperties(file.file())) note.writeTags(FileSettings.NONE, file.cluster());
        FileSettings before = readSettings(request.principal(), file);
        write(
                request,
                file,
                SETTING,
                () -> drafts.edit(request.principal(), file, text -> {
                    require(wanted, file, text, key);
                    return Namespaces.isProperties(file.file())
                            ? note.writeTo(
                                    file.file(),
                                    SecretMarks.applyKeepingSecret(
                                                    Document.stored(file.file(), text, NodeLimits.parsing()),
                                                    KeyEdit.set(key, value))
                                            .bytes(),
                                    key)
                            : SecretMarks.replaceKeepingSecrets(
                                    file.file(),
                                    before.formatOf(file.file()),
                                    text,
                                    before.formatOf(file.file()),
                                    Bytes.utf8(value),
                                    NodeLimits.parsing());
                }));
        ItemNote stored = storeNote(request.principal(), file, note);
        Reply reply = Reply.json(200, stored.toItem(key, value));
        return stored.equals(note)
                ? reply
                : reply.header("Warning", "299 - \"Changing comment or type needs the release permission\"");
    }

    /** Stores a note that is not part of the content, if the caller may change tags. Returns the note that the item then has. */
    private ItemNote storeNote(Principal caller, Coordinate file, ItemNote note) {
        if (Namespaces.isProperties(file.file())) return note;
        try {
            TagAttributes.update(settings, caller, file, stored -> note.writeTags(stored, file.cluster()));
            return note;
        } catch (RuntimeException failure) {
            if (failure instanceof AttuneException refused && refused.code() == ErrorCode.PERMISSION_DENIED)
                return ItemNote.readTags(readSettings(caller, file), file.cluster());
            throw failure;
        }
    }

    private Reply remove(Request request, String key) {
        Coordinate file = file(request);
        write(
                request,
                file,
                EMPTYING,
                () -> drafts.edit(request.principal(), file, text -> {
                    require(Presence.PRESENT, file, text, key);
                    if (!Namespaces.isProperties(file.file())) return Bytes.EMPTY;
                    return ItemNote.NONE.writeTo(
                            file.file(), KeyEdits.remove(file.file(), text, key, NodeLimits.parsing()), key);
                }));
        storeNote(request.principal(), file, ItemNote.NONE);
        return Reply.empty(200);
    }

    private static void write(Request request, Coordinate file, Set<WarningCode> accepted, Runnable step) {
        Accidents.runWithoutOption(request.principal(), "put " + file, accepted, () -> {
            step.run();
            return file;
        });
    }

    private Reply release(Request request) {
        Coordinate file = file(request);
        request.principal().require(file, Verb.RELEASE);
        JsonNode asked = Json.tree(request.body());
        ReleaseMessage message = new ReleaseMessage(
                asked.path("releaseComment").asString(""),
                asked.path("releaseTitle").asString(""),
                request.query(OPERATOR)
                        .filter(each -> !each.isBlank())
                        .orElseGet(() -> asked.path("releasedBy").asString("")));
        boolean emergency = asked.path("isEmergencyPublish").asBoolean(false);
        write(request, file, EMPTYING, () -> drafts.release(request.principal(), file, message.format(), emergency));
        FileView view = files.read(request.principal(), file, ReadLevel.LINEARIZABLE);

        return Reply.json(200, json(request, file, view, true));
    }

    private Reply latest(Request request, Coordinate file) {
        FileView view = files.read(request.principal(), file, ReadLevel.LINEARIZABLE);
        return Reply.json(200, json(request, file, view, false));
    }

    private ObjectNode json(Request request, Coordinate file, FileView view, boolean omitMasked) {
        ReleaseMessage message = ReleaseMessage.parse(view.release().message());
        ObjectNode release = named(request)
                .put(
                        "name",
                        message.title().isEmpty() ? "release " + view.release().number() : message.title())
                .put("comment", message.text())
                .put("dataChangeCreatedBy", message.operatorOr(view.release().author()))
                .put(
                        "dataChangeCreatedTime",
                        TIME.format(Instant.ofEpochMilli(view.release().timeMillis())));
        ObjectNode configurations = release.putObject("configurations");
        items(request.principal(), file, view.release().text()).forEach((key, value) -> {
            if (!value.equals(MASK)) configurations.put(key, value);
            else if (!omitMasked) throw refuseSecret(file, key);
        });
        return release;
    }
}
