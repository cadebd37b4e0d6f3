package dev.attune.cli.migration;

import dev.attune.api.apply.DesiredSettings;
import dev.attune.cli.migration.SpringNames.Parts;
import dev.attune.config.format.Document;
import dev.attune.config.format.Documents;
import dev.attune.config.format.Format;
import dev.attune.config.format.ParseLimits;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.Names;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reads the repository of a Spring Cloud Config server: {@code app.yml}, {@code app-profile.yml}, their equivalents
 * named {@code application.yml} in the application's folder, and a shared {@code application.yml}. An application's
 * files become its {@code application.yml}. The shared files become public files that every application imports.
 */
final class SpringRepository implements SourceSystem.Reader {
    /** Highest precedence first, as in Spring. */
    static final List<String> SUFFIXES = List.of("properties", "yml", "yaml", "json");

    private static final Pattern PROPERTY_SOURCE = Pattern.compile("(?i).+\\.(properties|ya?ml)");
    private static final Pattern DOCUMENTATION =
            Pattern.compile("(?i)(readme|licen[cs]e|notice|codeowners)(\\.txt)?|.*\\.(md|adoc|rst)");

    private static final Set<String> OTHER_TOOLS = Set.of(
            "pom.xml",
            "mvnw",
            "mvnw.cmd",
            "dockerfile",
            "jenkinsfile",
            "makefile",
            "package.json",
            "package-lock.json",
            "tsconfig.json",
            "composer.json",
            "renovate.json",
            "mkdocs.yml",
            "docker-compose.yml",
            "docker-compose.yaml",
            "compose.yml",
            "compose.yaml",
            "catalog-info.yaml",
            "skaffold.yaml");

    private record Item(String path, String folder, String stem, String suffix) {}

    @Override
    public ImportedEnvironment read(ImportOptions options, SourceFiles source) {
        var builder = new EnvironmentBuilder(options, source);
        List<Item> items = new ArrayList<>();
        List<String> resources = new ArrayList<>();
        Set<String> configured = new HashSet<>(options.applications());
        configured.add(SpringNames.SHARED);
        for (String path : source.files().keySet())
            if (PROPERTY_SOURCE.matcher(last(path)).matches()) configured.add(item(path).stem);
        boolean onlyJson = source.files().keySet().stream()
                .noneMatch(path -> reasonAgainst(path).isEmpty()
                        && PROPERTY_SOURCE.matcher(last(path)).matches());
        for (String path : source.files().keySet()) {
            String reason = reasonAgainst(path);
            if (!reason.isEmpty()) builder.skip(path, reason);
            else if ((onlyJson && isJson(path)) || isPropertySource(path, configured, options)) items.add(item(path));
            else resources.add(path);
        }
        Set<String> stems = new HashSet<>();
        items.forEach(each -> stems.add(each.stem));
        Set<String> chosen = chooseProfiles(options, stems);
        var names = new SpringNames(stems, options.applications(), chosen);
        Set<String> own = ownFolders(items, names);
        Map<String, Map<String, List<Item>>> found = new TreeMap<>();
        for (String each : options.applications()) found.put(each, new TreeMap<>());
        for (Item each : items) {
            Parts parts = parts(each, own, names);
            if (!parts.profile().isEmpty() && !chosen.contains(parts.profile())) {
                builder.skip(
                        each.path,
                        "belongs to profile " + parts.profile() + " of " + parts.application()
                                + " (import it with --profile " + parts.profile() + ")"
                                + (parts.guessed()
                                        ? ", or is an application of its own (import it with --application " + each.stem
                                                + ")"
                                        : ""));
                continue;
            }
            if (parts.guessed())
                builder.note(each.path + ": imported as profile " + parts.profile() + " of " + parts.application()
                        + " (if it is an application of its own, use --application " + each.stem + ")");
            found.computeIfAbsent(parts.application(), name -> new TreeMap<>())
                    .computeIfAbsent(parts.profile(), name -> new ArrayList<>())
                    .add(each);
        }
        place(builder, source, found);
        resources.stream()
                .filter(SpringRepository::isJson)
                .findFirst()
                .ifPresent(
                        path -> builder.note(
                                "JSON files such as " + path
                                        + " are imported as data. If one holds the keys of an application, name it with --application."));
        for (String path : resources) putResource(builder, path, own, source.text(path));
        new SpringConfiguration(builder.build().files())
                .listStarterDifferences(options)
                .forEach(each -> builder.note(each.path() + ": " + each.problem()));
        return builder.build();
    }

    /** Without a profile named like the environment, its applications run with Spring's default profile. */
    private static Set<String> chooseProfiles(ImportOptions options, Set<String> stems) {
        boolean hasOwn = stems.stream().anyMatch(stem -> stem.endsWith("-" + options.environment()));
        Set<String> chosen = new TreeSet<>(options.profiles());
        chosen.add(hasOwn ? options.environment() : "default");
        return chosen;
    }

    private static boolean isJson(String path) {
        return path.toLowerCase(Locale.ROOT).endsWith(".json");
    }

    /** Next to YAML or properties files, a JSON file is data, unless it is named after an application. */
    private static boolean isPropertySource(String path, Set<String> applications, ImportOptions options) {
        if (!isJson(path)) return PROPERTY_SOURCE.matcher(last(path)).matches();
        String stem = item(path).stem;
        return applications.contains(stem)
                || Stream.concat(Stream.of(options.environment()), options.profiles().stream())
                        .anyMatch(profile -> stem.endsWith("-" + profile)
                                && applications.contains(stem.substring(0, stem.length() - profile.length() - 1)));
    }

    /** Keeps a file that the config server serves as it is. It has no keys, so it adds none to an application. */
    private static void putResource(EnvironmentBuilder builder, String path, Set<String> ownFolders, byte[] content) {
        String folder = ownFolders.stream()
                .filter(each -> path.startsWith(each + "/"))
                .findFirst()
                .orElse("");
        String application = builder.named(folder.isEmpty() ? SpringNames.SHARED : last(folder));
        String file = builder.named(folder.isEmpty() ? path : path.substring(folder.length() + 1));
        try {
            Names.requireFile("name", file);
        } catch (IllegalArgumentException e) {
            builder.skip(path, e.getMessage() + "; import it with --rename");
            return;
        }
        if (content.length > SourceFiles.FILE_BYTES_MAX) {
            builder.skip(path, "larger than " + SourceFiles.FILE_BYTES_MAX + " bytes");
            return;
        }
        Format format = isText(file, content) ? Format.TEXT : Format.BINARY;
        if (format != Format.of(file) && format.isAllowedFor(file))
            builder.declareFormat(application, file, format.word());
        builder.put(path, place(application, file), content);
    }

    private static boolean isText(String file, byte[] content) {
        try {
            Document.read(file, Format.TEXT, Bytes.wrap(content));
            return true;
        } catch (AttuneException e) {
            return false;
        }
    }

    private static String reasonAgainst(String path) {
        for (String part : path.split("/", -1)) if (part.startsWith(".")) return "hidden";
        String name = path.substring(path.lastIndexOf('/') + 1);
        if (OTHER_TOOLS.contains(name.toLowerCase(Locale.ROOT))) return "belongs to another tool";
        return DOCUMENTATION.matcher(name).matches() ? "documentation" : "";
    }

    private static Item item(String path) {
        int slash = path.lastIndexOf('/');
        int dot = path.lastIndexOf('.');
        return new Item(
                path, path.substring(0, Math.max(0, slash)), path.substring(slash + 1, dot), path.substring(dot + 1));
    }

    private static String last(String folder) {
        return folder.substring(folder.lastIndexOf('/') + 1);
    }

    /**
     * Returns the folders that belong to one application. Such a folder has only files named after it or
     * {@code application}, and contains no other such folder.
     */
    private static Set<String> ownFolders(List<Item> items, SpringNames names) {
        Set<String> own = new TreeSet<>();
        items.forEach(each -> own.add(each.folder));
        own.remove("");
        for (Item each : items) {
            String name = last(each.folder);
            boolean fits = each.stem.matches("application(-.*)?")
                    || each.stem.equals(name)
                    || each.stem.startsWith(name + "-");
            if (!fits) own.remove(each.folder);
            // A folder for a profile belongs to the application around it.
            int end = names.isProfile(name) ? each.folder.lastIndexOf('/') : each.folder.length();
            for (int slash = each.folder.indexOf('/');
                    slash > 0 && slash < end;
                    slash = each.folder.indexOf('/', slash + 1)) own.remove(each.folder.substring(0, slash));
        }
        return own;
    }

    private static Parts parts(Item item, Set<String> own, SpringNames names) {
        if (!own.contains(item.folder)) return names.of(item.stem);
        String folder = last(item.folder);
        int slash = item.folder.lastIndexOf('/');
        if (slash > 0 && names.isProfile(folder) && item.stem.equals(SpringNames.SHARED))
            return new Parts(last(item.folder.substring(0, slash)), folder, false);
        int length = item.stem.startsWith(folder) ? folder.length() : SpringNames.SHARED.length();
        String rest = item.stem.substring(length);
        return new Parts(folder, rest.isEmpty() ? "" : rest.substring(1), false);
    }

    private static void place(
            EnvironmentBuilder builder, SourceFiles source, Map<String, Map<String, List<Item>>> found) {
        Map<String, List<Item>> shared = found.getOrDefault(SpringNames.SHARED, Map.of());
        found.remove(SpringNames.SHARED);
        String home = builder.named(SpringNames.SHARED);
        shared.forEach((profile, items) -> {
            for (Item each : items) {
                String file = file(profile, each.suffix);
                builder.updateSettings(home, file, DesiredSettings::asPublic);
                put(builder, each, home, file, source.text(each.path));
            }
            List<String> imports = items.stream()
                    .sorted(byPrecedence())
                    .map(each -> home + "/" + file(profile, each.suffix))
                    .toList();
            found.forEach((application, files) -> {
                String name = builder.named(application);
                if (files.containsKey(profile)) return;
                String file = file(profile, "yml");
                byte[] text = ImportLine.before(file, new byte[0], imports);
                // With this origin, it is not pruned while the source has the shared file.
                builder.put(items.get(0).path, place(name, file), text);
            });
            builder.note(items.get(0).path + ": applies to every application, so it is public and "
                    + (found.isEmpty()
                            ? "each application has to import it"
                            : "imported by " + String.join(", ", found.keySet()))
                    + " (attune.import: " + String.join(",", imports)
                    + "). Name applications without files of their own"
                    + " with --application.");
        });
        found.forEach((application, profiles) -> profiles.forEach((profile, items) -> {
            List<Item> ordered = items.stream().sorted(byPrecedence()).toList();
            List<String> imports = shared.getOrDefault(profile, List.of()).stream()
                    .sorted(byPrecedence())
                    .map(each -> home + "/" + file(profile, each.suffix))
                    .toList();
            for (Item each : ordered) {
                byte[] text = source.text(each.path);
                String file = file(profile, each.suffix);
                // The file with the lowest precedence gets the imports, so that no shared key overrides one of the
                // application.
                boolean lowestPrecedence = each.equals(ordered.get(ordered.size() - 1));
                if (lowestPrecedence && !imports.isEmpty()) text = ImportLine.before(file, text, imports);
                put(builder, each, builder.named(application), file, text);
            }
        }));
    }

    private static void put(EnvironmentBuilder builder, Item item, String application, String file, byte[] text) {
        if (hasLegacyProfiles(file, text))
            builder.note(
                    item.path + ": spring.profiles does not limit a document to a profile, so its keys apply to all."
                            + " Replace it with spring.config.activate.on-profile");
        builder.put(item.path, place(application, file), text);
    }

    private static boolean hasLegacyProfiles(String file, byte[] text) {
        return Documents.findKeys(file, Format.of(file), Bytes.wrap(text), ParseLimits.DEFAULT)
                .filter(keys -> keys.containsKey("spring.profiles") || keys.containsKey("spring.profiles[0]"))
                .isPresent();
    }

    private static EnvironmentBuilder.Place place(String application, String file) {
        return new EnvironmentBuilder.Place(application, Coordinate.DEFAULT_CLUSTER, file);
    }

    private static Comparator<Item> byPrecedence() {
        return Comparator.comparingInt(each -> SUFFIXES.indexOf(each.suffix.toLowerCase(Locale.ROOT)));
    }

    private static String file(String profile, String suffix) {
        return "application" + (profile.isEmpty() ? "" : "-" + profile) + "." + suffix;
    }
}
