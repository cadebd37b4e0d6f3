package dev.attune.facades.spring;

import dev.attune.access.Permission;
import dev.attune.config.release.ReadingApplication;
import dev.attune.config.resolve.ExpansionLimit;
import dev.attune.facades.ClientIdentity;
import dev.attune.facades.ListedInstance;
import dev.attune.facades.PollingInstances;
import dev.attune.facades.ReplyCache;
import dev.attune.facades.ServedText;
import dev.attune.http.Json;
import dev.attune.http.Problems;
import dev.attune.http.Reply;
import dev.attune.http.Request;
import dev.attune.http.Route;
import dev.attune.http.RouteTable;
import dev.attune.http.Routes;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.ConfigUpdate;
import dev.attune.model.config.FileContent;
import dev.attune.model.config.InstanceSpec;
import dev.attune.model.config.Placeholders;
import dev.attune.services.base.memory.NodeLimits;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Serves an application's configuration for a set of profiles: as property sources, as one merged file, or as a single
 * file.
 */
final class EnvironmentRoutes implements Routes {
    /** The last hyphen separates the name from the profiles. */
    private static final Pattern MERGED = Pattern.compile("(.+)-([^-]+)\\.(properties|yml|yaml|json)");

    private static final Set<String> CURRENT = Set.of("", "main", "master");
    private static final Pattern PAST = Pattern.compile("r[1-9][0-9]{0,17}");
    private static final String RESOLVE = "resolvePlaceholders";
    private static final String UNRESOLVED = "application/octet-stream";

    private final String environment;
    private final PropertySources sources;
    private final PollingInstances instances;
    private final ReplyCache replies = new ReplyCache();

    EnvironmentRoutes(String environment, PropertySources sources, PollingInstances instances) {
        this.environment = environment;
        this.sources = sources;
        this.instances = instances;
    }

    @Override
    public void mount(RouteTable table) {
        table.add(Route.getAsync(
                        "/{file}", Permission.KNOWN, "merged", request -> merged(request, "", request.path("file")))
                .query(RESOLVE, "whether they are given their values; true when absent"));
        table.add(Route.getAsync("/{name}/{second}", Permission.KNOWN, "environment", this::second)
                .query(RESOLVE, "as above"));
        table.add(Route.getAsync("/{name}/{profiles}/{third}", Permission.KNOWN, "labelled", this::third)
                .query("useDefaultLabel", "the path names no label")
                .query(RESOLVE, "as above"));
        table.add(Route.getAsync(
                        "/{name}/{profiles}/{label}/{path*}",
                        Permission.KNOWN,
                        "file",
                        request -> request.query("useDefaultLabel").isPresent()
                                ? text(request, "", request.path("label") + "/" + request.path("path"))
                                : text(request, request.path("label"), request.path("path")))
                .query("useDefaultLabel", "as above")
                .query(RESOLVE, "as above"));
    }

    private CompletableFuture<Reply> second(Request request) {
        String second = request.path("second");
        return MERGED.matcher(second).matches()
                ? merged(request, request.path("name"), second)
                : environment(request, second, "");
    }

    private CompletableFuture<Reply> third(Request request) {
        String third = request.path("third");
        return request.query("useDefaultLabel").isPresent()
                ? text(request, "", third)
                : environment(request, request.path("profiles"), third);
    }

    private CompletableFuture<PropertySources.Found> read(
            Request request, String names, String profiles, String label) {
        long revision = PAST.matcher(label).matches() ? Long.parseLong(label.substring(1)) : 0;
        if (revision == 0 && !CURRENT.contains(label))
            throw noSuchLabel(label, "expected: main, master, none, or r and a revision");
        ClientIdentity client = ClientIdentity.of(request);
        List<String> applications = PropertySources.listApplications(names);
        List<InstanceSpec> identities = applications.stream()
                .map(each -> client.toInstance("spring-config", environment, each))
                .map(each -> ReadingApplication.assign(each, applications.getFirst()))
                .toList();
        return sources.of(request.principal(), identities, profiles, revision)
                .exceptionally(failure -> {
                    if (Problems.unwrap(failure) instanceof AttuneException known
                            && (known.code() == ErrorCode.COMPACTED || known.code() == ErrorCode.FUTURE_REVISION))
                        throw noSuchLabel(label, String.valueOf(known.getMessage()));
                    throw new CompletionException(Problems.unwrap(failure));
                })
                .thenApply(found -> {
                    for (InstanceSpec each : identities) {
                        ConfigUpdate update =
                                Objects.requireNonNull(found.applications().get(each.application()));
                        if (each.equals(identities.get(0)) || !update.files().isEmpty()) list(request, each, update);
                    }
                    return found;
                });
    }

    /** Lists the client as an instance of an application whose files it got. */
    private void list(Request request, InstanceSpec instance, ConfigUpdate update) {
        ListedInstance listed = instances.recordPoll(request.principal(), instance);
        List<String> files = update.files().stream().map(FileContent::file).toList();
        listed.addFiles(files);
        files.forEach(each -> listed.recordDelivery(each, update));
    }

    /** Reads the parameter in the spellings that Spring accepts for a boolean. */
    private static boolean resolvesPlaceholders(Request request) {
        return switch (request.query(RESOLVE).orElse("").toLowerCase(Locale.ROOT)) {
            case "", "true", "on", "yes", "1" -> true;
            case "false", "off", "no", "0" -> false;
            default ->
                throw new AttuneException(
                        ErrorCode.INVALID_ARGUMENT, RESOLVE + ": not understood (expected: true or false)");
        };
    }

    private CompletableFuture<Reply> shared(
            CompletableFuture<PropertySources.Found> read,
            List<String> form,
            Function<PropertySources.Found, Reply> build) {
        return read.thenApply(found -> replies.get(form, found.updates(), () -> build.apply(found)));
    }

    private static AttuneException noSuchLabel(String label, String why) {
        return new AttuneException(ErrorCode.NOT_FOUND, "No such label: " + label + " (" + why + ")");
    }

    private CompletableFuture<Reply> environment(Request request, String profiles, String label) {
        String name = request.path("name");
        return shared(read(request, name, profiles, label), List.of("environment", name, profiles, label), found -> {
            ObjectNode environment = Json.object().put("name", name);
            environment.putArray("profiles").add(profiles);
            environment
                    .put("label", label.isEmpty() ? null : label)
                    .put("version", Long.toString(found.revision()))
                    .putNull("state");
            ArrayNode all = environment.putArray("propertySources");
            for (PropertySources.Source each : sources.parse(found, false)) {
                ObjectNode source = all.addObject().put("name", each.name()).putObject("source");
                each.keys().forEach(source::put);
            }
            return Reply.json(200, environment);
        });
    }

    private CompletableFuture<Reply> merged(Request request, String label, String file) {
        Matcher parts = MERGED.matcher(file);
        if (!parts.matches())
            throw new AttuneException(
                    ErrorCode.NOT_FOUND, "No such path (expected: /NAME/PROFILES or /NAME-PROFILES.properties)");
        boolean resolved = resolvesPlaceholders(request);
        return shared(
                read(request, parts.group(1), parts.group(2), label),
                List.of("merged", file, Boolean.toString(resolved)),
                found -> {
                    List<PropertySources.Source> all = sources.parse(found, resolved);
                    Map<String, String> keys = MergedText.keys(all, resolved);
                    return switch (parts.group(3)) {
                        case "properties" -> text(MergedText.properties(keys));
                        case "json" -> Reply.bytes(200, "application/json", Bytes.utf8(MergedText.json(keys, all)));
                        default -> text(MergedText.yaml(keys, all));
                    };
                });
    }

    private static Reply text(String text) {
        return Reply.bytes(200, "text/plain;charset=UTF-8", Bytes.utf8(text));
    }

    /**
     * Serves one file. A profile-specific file takes precedence over the general one, and the application's over the
     * shared one.
     */
    private CompletableFuture<Reply> text(Request request, String label, String path) {
        String profiles = request.path("profiles");
        boolean resolved = resolvesPlaceholders(request)
                && !request.header("Accept").orElse("").contains(UNRESOLVED);
        List<String> form = List.of("text", request.path("name"), profiles, path, Boolean.toString(resolved));
        return shared(read(request, request.path("name"), profiles, label), form, found -> {
            int dot = path.lastIndexOf('.') <= path.lastIndexOf('/') ? path.length() : path.lastIndexOf('.');
            List<ConfigUpdate> applications = found.updates();
            for (String ending : PropertySources.listEndings(found.profiles()))
                for (ConfigUpdate files : applications)
                    for (FileContent each : files.files())
                        if (each.file().equals(path.substring(0, dot) + ending + path.substring(dot)))
                            return ServedText.isBinary(each)
                                    ? Reply.bytes(200, UNRESOLVED, each.text())
                                    : text(resolved ? resolve(found, ServedText.of(each, true)) : ServedText.of(each));
            throw new AttuneException(ErrorCode.NOT_FOUND, "No such file: " + path);
        });
    }

    private String resolve(PropertySources.Found found, String text) {
        return new Placeholders(MergedText.keys(sources.parse(found, true), false)::get)
                .reportMemoryTo(ExpansionLimit.forResolvedValues(NodeLimits.parsing())::count)
                .resolve(text)
                .text();
    }
}
