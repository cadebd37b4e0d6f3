package dev.attune.facades.nacos;

import dev.attune.access.Principal;
import dev.attune.config.settings.FileSettings;
import dev.attune.facades.ContentListLimit;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Coordinate;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.files.catalog.NameListing;
import dev.attune.services.files.read.FileListing;
import dev.attune.services.files.read.FileService;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Searches the configurations of a namespace, as Nacos' console and tools do. Thread-safe; blocks. */
final class ConfigSearch {
    private static final int PAGE_SIZE = 10;

    private final FileService files;
    private final Configs configs;
    private final MetadataStore metadata;

    private record Candidate(ConfigKey key, Coordinate file, ConfigMetadata metadata) {}

    /** A candidate that has passed the filter. It omits the metadata, which can be large. */
    private record Match(ConfigKey key, Coordinate file) {}

    ConfigSearch(FileService files, Configs configs, MetadataStore metadata) {
        this.files = files;
        this.configs = configs;
        this.metadata = metadata;
    }

    /** Returns the number of configurations in an environment. */
    int count(Principal caller, String environment) {
        return list(caller, environment, group -> true, each -> true).size();
    }

    /** With {@code search=accurate} names must be equal. Otherwise an asterisk matches any characters. */
    NacosPage search(Principal caller, Parameters given) {
        if (!List.of("", "accurate", "blur").contains(given.get("search")))
            throw new AttuneException(ErrorCode.INVALID_ARGUMENT, "search: unknown (expected: accurate or blur)");
        boolean blur = !given.get("search").equals("accurate");
        int number = given.number("pageNo", 1);
        int size = given.number("pageSize", given.api() == NacosApi.V3 ? 100 : PAGE_SIZE);
        String environment = configs.places().environment(given.namespace());
        List<Match> named =
                list(caller, environment, matcher(given.get(given.api().groupParameter()), blur), filter(given, blur));
        List<Match> found = filterByContent(caller, named, given.get("config_detail", "configDetail"), blur);
        return readPage(caller, given.api(), found, number, size);
    }

    private List<Match> list(
            Principal caller, String environment, Predicate<String> group, Predicate<Candidate> filter) {
        NameListing applications = files.applications(caller, environment, ReadLevel.LINEARIZABLE);
        ReadLevel level = ReadLevel.atLeast(applications.revision());
        List<Match> found = new ArrayList<>();
        for (String application : applications.names()) {
            if (!group.test(application)) continue;
            FileListing listing = files.list(caller, environment, application, level);
            Map<String, FileSettings> settings = metadata.readAll(caller, environment, application, level);
            collect(listing, settings, filter, found);
        }
        return found;
    }

    private void collect(
            FileListing listing, Map<String, FileSettings> settings, Predicate<Candidate> filter, List<Match> found) {
        for (FileListing.Entry entry : listing.files()) {
            Coordinate file = entry.file();
            if (!file.cluster().equals(Coordinate.DEFAULT_CLUSTER)) continue;
            ConfigMetadata stored = ConfigMetadata.of(settings.getOrDefault(file.file(), FileSettings.NONE));
            String tenant = configs.places().tenant(file.environment());
            ConfigKey key = new ConfigKey(stored.dataId(file.file()), file.application(), tenant);
            if (filter.test(new Candidate(key, file, stored))) found.add(new Match(key, file));
        }
    }

    private static Predicate<Candidate> filter(Parameters given, boolean blur) {
        Predicate<String> dataId = matcher(given.get("dataId"), blur);
        Predicate<String> appName = matcher(given.get("appName"), false);
        List<String> tags = ConfigMetadata.split(given.get("config_tags", "configTags"));
        List<String> types = ConfigMetadata.split(given.get("types", "type"));
        return each -> dataId.test(each.key.dataId())
                && appName.test(each.metadata.get("appName"))
                && (tags.isEmpty() || !Collections.disjoint(tags, each.metadata.tags()))
                && (types.isEmpty() || types.contains(each.metadata.type(each.file.file())));
    }

    private static Predicate<String> matcher(String pattern, boolean blur) {
        if (pattern.isEmpty()) return text -> true;
        String[] parts = pattern.split("\\*", -1);
        return blur && parts.length > 1 ? text -> matches(parts, text) : pattern::equals;
    }

    /** @param parts the pattern, split at its asterisks */
    private static boolean matches(String[] parts, String text) {
        if (!text.startsWith(parts[0])) return false;
        int position = parts[0].length();
        for (int i = 1; i < parts.length - 1; i++) {
            int start = text.indexOf(parts[i], position);
            if (start < 0) return false;
            position = start + parts[i].length();
        }
        String end = parts[parts.length - 1];
        return text.length() - position >= end.length() && text.endsWith(end);
    }

    private List<Match> filterByContent(Principal caller, List<Match> all, String pattern, boolean blur) {
        if (pattern.isEmpty()) return all;
        Predicate<String> content = matcher(pattern, blur);
        List<Match> found = new ArrayList<>();
        all.forEach(each -> configs.inspect(caller, each.file)
                .filter(one -> content.test(one.config().content()))
                .ifPresent(one -> found.add(each)));
        return found;
    }

    private NacosPage readPage(Principal caller, NacosApi api, List<Match> found, int number, int size) {
        List<Match> wanted =
                found.stream().skip((long) (number - 1) * size).limit(size).toList();
        PageItems items = new PageItems(api);
        wanted.forEach(each -> configs.inspect(caller, each.file).ifPresent(one -> items.add(each.key, one)));
        return NacosPage.of(found.size(), number, size, items.all);
    }

    /** The items of one page, limited in size. */
    private static final class PageItems {
        // The name of a field and its tree node.
        private static final int FIELD_CHARACTERS = 24;

        private final NacosApi api;
        private final List<ObjectNode> all = new ArrayList<>();
        private long characters;

        PageItems(NacosApi api) {
            this.api = api;
        }

        void add(ConfigKey key, ConfigView view) {
            ObjectNode item = view.toJson(api, key);
            if (api == NacosApi.V3) item.remove("content");
            for (JsonNode field : item)
                characters += FIELD_CHARACTERS + field.asString("").length();
            if (characters > ContentListLimit.charactersMax())
                throw new AttuneException(
                        ErrorCode.TOO_LARGE,
                        "pageSize: the contents of this page have more than " + ContentListLimit.charactersMax()
                                + " characters (expected: a smaller page)");
            all.add(item);
        }
    }
}
