package dev.attune.services.instances.subscribe.routes;

import static dev.attune.api.ApiValues.emptyToNull;

import dev.attune.access.Permission;
import dev.attune.access.Principal;
import dev.attune.access.Verb;
import dev.attune.api.instances.EffectiveResponse;
import dev.attune.config.format.SecretSyntax;
import dev.attune.http.ApiHeader;
import dev.attune.http.Reply;
import dev.attune.http.Request;
import dev.attune.http.RequestWarnings;
import dev.attune.http.Route;
import dev.attune.http.RouteTable;
import dev.attune.http.Routes;
import dev.attune.http.memory.MappedList;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.FileContent;
import dev.attune.model.config.InstanceSpec;
import dev.attune.model.config.ProfileFiles;
import dev.attune.services.files.FileRequests;
import dev.attune.services.files.read.FileService;
import dev.attune.services.files.tuned.TunedKey;
import dev.attune.services.instances.subscribe.EffectiveFiles;
import dev.attune.services.instances.subscribe.ProfileView;
import dev.attune.services.instances.subscribe.SubscriptionService;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Serves the effective configuration of an instance, with the layer that each key comes from. */
public final class EffectiveRoutes implements Routes {
    private final SubscriptionService subscriptions;

    private final FileService fileService;

    public EffectiveRoutes(SubscriptionService subscriptions, FileService fileService) {
        this.fileService = fileService;
        this.subscriptions = subscriptions;
    }

    @Override
    public void mount(RouteTable table) {
        table.add(FileRequests.asInstance(Route.getAsync(
                        "/api/v1/envs/{env}/apps/{app}/effective", Permission.READ, "effective", this::effective))
                .query("secrets", "mask: masks secrets for every caller; reveal: the read is always audited")
                .query("render", "true: also renders the templates")
                .query(
                        "ownProfile",
                        "true: leaves out the files of other profiles than the environment's, as exec does")
                // It parses on shared threads, where nothing can wait for a permit.
                .heavy()
                .needs(Verb.READ)
                .returns(200, EffectiveResponse.class)
                .headers(ApiHeader.REVISION, ApiHeader.ETAG, ApiHeader.WARNING)
                .summary("What an instance with these coordinates and labels gets, and the layer of each key."));
    }

    private CompletableFuture<Reply> effective(Request request) {
        String secrets = request.query("secrets").orElse(null);
        if (secrets != null && !secrets.equals("mask") && !secrets.equals("reveal"))
            throw FileRequests.invalid("secrets: not understood (expected: mask or reveal)");
        Principal reader = "mask".equals(secrets) ? request.principal().toMaskedReader() : request.principal();
        InstanceSpec instance = FileRequests.instance(request);
        boolean render = request.queryFlag("render");
        return subscriptions.effective(
                reader,
                instance,
                request.queryFlag("ownProfile"),
                "reveal".equals(secrets),
                found -> request.onWorker(() -> {
                    Map<Coordinate, List<TunedKey>> tuned = findTuned(request.principal(), found);
                    var response = new EffectiveResponse(
                            found.revision(),
                            found.files().stream()
                                    .map(file -> toEntry(file, tuned))
                                    .toList(),
                            render ? TemplatePreviews.render(found, instance) : null);
                    if (!render) checkProfiles(instance, found);
                    if (!found.withheld().isEmpty())
                        RequestWarnings.addNote(SecretSyntax.describeWithheld(found.withheld()));
                    return Reply.json(200, response)
                            .revision(found.revision())
                            .header(ApiHeader.ETAG.fieldName(), toEntityTag(response));
                }));
    }

    private static void checkProfiles(InstanceSpec instance, EffectiveFiles found) {
        if (!found.skipped().isEmpty())
            RequestWarnings.addNote("These files are not shown, because they are for other profiles than "
                    + instance.environment() + ": " + String.join(", ", found.skipped())
                    + ". For Spring, name the active profiles with --profile.");
        boolean skips = !instance.labels().containsKey(ProfileFiles.LABEL)
                && found.files().stream()
                        .flatMap(file -> file.layers().stream())
                        .anyMatch(ProfileView::mayHaveProfiles);
        if (skips)
            RequestWarnings.addNote(
                    "No Spring profile is known, so documents for profiles are not shown. Name the active ones with --profile.");
    }

    /** The tag is weak, because it leaves out the revision, which every write to the cluster changes. */
    private static String toEntityTag(EffectiveResponse response) {
        MessageDigest digest = createDigest();
        Consumer<Object> add = part -> digest.update((part + "\0").getBytes(StandardCharsets.UTF_8));
        for (EffectiveResponse.Entry file : response.files()) {
            add.accept(List.of(file.file(), file.cluster(), file.release(), file.gray(), file.sha256()));
            file.keys().forEach(add);
        }
        if (response.templates() != null) response.templates().forEach(add);
        return "W/\"" + HexFormat.of().formatHex(digest.digest(), 0, 16) + "\"";
    }

    private static MessageDigest createDigest() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java platform has SHA-256", e);
        }
    }

    private Map<Coordinate, List<TunedKey>> findTuned(Principal caller, EffectiveFiles found) {
        return found.files().stream()
                .flatMap(file -> file.keys().stream())
                .map(EffectiveFiles.Value::source)
                .distinct()
                .filter(Objects::nonNull)
                .collect(Collectors.toMap(file -> file, file -> fileService.tunedKeys(caller, file)));
    }

    private static EffectiveResponse.Entry toEntry(
            EffectiveFiles.EffectiveFile file, Map<Coordinate, List<TunedKey>> tuned) {
        FileContent content = file.content();
        List<EffectiveResponse.Key> keys =
                MappedList.of(file.keys(), value -> toKey(value, tuned.getOrDefault(value.source(), List.of())));
        return new EffectiveResponse.Entry(
                content.file(), content.cluster(), content.release(), file.gray(), content.sha256(), keys);
    }

    private static EffectiveResponse.Key toKey(EffectiveFiles.Value value, List<TunedKey> candidates) {
        Optional<TunedKey> tuned = candidates.stream()
                .filter(each -> each.key().equals(value.key()) && each.tuned().equals(value.value()))
                .findFirst();
        return new EffectiveResponse.Key(
                value.key(),
                value.masked() ? null : value.value(),
                value.masked() ? value.value() : null,
                value.layer(),
                tuned.map(TunedKey::declared).orElse(null),
                tuned.map(TunedKey::policy).orElse(null),
                emptyToNull(value.unresolved()));
    }
}
