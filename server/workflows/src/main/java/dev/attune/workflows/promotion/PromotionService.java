package dev.attune.workflows.promotion;

import static dev.attune.api.ApiValues.orEmpty;

import dev.attune.access.Principal;
import dev.attune.access.Verb;
import dev.attune.api.apply.SourceRollout;
import dev.attune.api.promotion.CompareResponse;
import dev.attune.api.promotion.ComparedKey;
import dev.attune.api.promotion.PromoteRequest;
import dev.attune.api.promotion.PromoteResponse;
import dev.attune.api.warnings.CodedWarning;
import dev.attune.api.warnings.WarningCode;
import dev.attune.config.change.Change;
import dev.attune.config.format.Format;
import dev.attune.config.format.KeyPatterns;
import dev.attune.config.layers.KeySet;
import dev.attune.config.promotion.DifferenceKind;
import dev.attune.config.promotion.KeepReason;
import dev.attune.config.release.StoredRelease;
import dev.attune.http.Json;
import dev.attune.http.RequestWarnings;
import dev.attune.http.memory.MemoryBudget;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.Digests;
import dev.attune.model.config.Release;
import dev.attune.services.base.audit.Audit;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.delivery.changes.ChangeService;
import dev.attune.services.delivery.rollouts.RolloutOperations;
import dev.attune.services.files.FileRequests;
import dev.attune.services.files.read.FileService;
import dev.attune.services.files.read.FileView;
import dev.attune.services.files.secrets.SecretReadLog;
import dev.attune.services.files.secrets.Secrets;
import dev.attune.services.write.DryRuns;
import dev.attune.services.write.EditResolver;
import dev.attune.services.write.WritePipeline;
import dev.attune.services.write.edits.FileEdit;
import dev.attune.services.write.publish.FileServices;
import dev.attune.services.write.record.Delivered;
import dev.attune.services.write.settings.SettingsService;
import dev.attune.services.write.stops.EditProtection;
import dev.attune.services.write.stops.Intent;
import dev.attune.services.write.stops.SecretAliases;
import dev.attune.workflows.apply.FileRollout;
import dev.attune.workflows.apply.SourceRollouts;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;

/** Compares two environments and promotes the changes of one as one change request. Thread-safe; blocks. */
public final class PromotionService {
    private static final int PATTERNS_MAX = 1000;
    private static final int ORIGINS_MAX = 20;
    private static final long RESPONSE_CHARACTERS_MAX =
            Math.min(8 << 20, MemoryBudget.ofHeap().readBytesMax());

    private final KeyspaceClient store;
    private final SecretReadLog secretReads;
    private final FileService files;
    private final FilePairReader reader;
    private final WritePipeline pipeline;
    private final EditResolver resolver;
    private final Secrets secrets;
    private final PromotionReleaser releaser;
    private final RolloutOperations rollouts;

    public PromotionService(
            KeyspaceClient store,
            FileServices files,
            SettingsService settings,
            ChangeService changes,
            Secrets secrets,
            Audit audit,
            RolloutOperations rollouts) {
        this.rollouts = rollouts;
        this.store = store;
        this.files = files.reader();
        this.reader = new FilePairReader(files.reader(), store, files.declared());
        this.pipeline = files.pipeline();
        this.resolver = new EditResolver(pipeline);
        this.secrets = secrets;
        this.secretReads = new SecretReadLog(store, audit);
        this.releaser = new PromotionReleaser(store, settings, changes, pipeline, audit);
    }

    /** Returns the differences. Fails with {@code NOT_FOUND} if the source has no file in the scope. */
    public CompareResponse compare(Principal caller, PromotionScope scope) {
        caller.require(List.of(Verb.READ), scope.to(), scope.application(), scope.file());
        FilePairing pairs = new FilePairing(store, scope);
        List<CompareResponse.File> different = new ArrayList<>();
        AtomicLong size = new AtomicLong();
        int count = reader.read(caller, pairs, (source, target) -> {
            FileComparison comparison = new FileComparison(source, target, secrets, resolver, caller.rights());
            comparison.warnOfMovedWildcards();
            if (comparison.kind() != DifferenceKind.EQUAL)
                different.add(countSize(
                        comparison.describe(comparison.findKept(
                                store, List.of(), () -> findKeptInBases(caller, pairs, target.file()))),
                        size));
        });
        return new CompareResponse(scope.from(), scope.to(), count - different.size(), different);
    }

    private static <T extends Record> T countSize(T entry, AtomicLong size) {
        if (size.addAndGet(Json.measure(entry)) > RESPONSE_CHARACTERS_MAX)
            throw new AttuneException(
                    ErrorCode.TOO_LARGE,
                    "differences: more than " + RESPONSE_CHARACTERS_MAX
                            + " characters (expected: one application or file at a time)");
        return entry;
    }

    /** Plans and validates a promotion, and carries it out as the mode of the request says. */
    public Delivered<PromoteResponse> promote(Principal caller, String environment, PromoteRequest request) {
        PromotionScope scope = FileRequests.checked(() -> new PromotionScope(
                orEmpty(request.from()),
                environment,
                orEmpty(request.application()),
                orEmpty(request.cluster()),
                orEmpty(request.file())));
        caller.require(List.of(Verb.EDIT), environment, scope.application(), scope.file());
        validate(request);
        FilePairing pairs = new FilePairing(store, scope);
        EarlierRollouts earlier = new EarlierRollouts(
                new SourceRollouts(store, rollouts, environment, PromotionReleaser.trackingKey(scope, request, "")),
                new SourceRollouts(store, rollouts, environment, PromotionReleaser.sourceKey(scope, "")),
                file -> !"draft".equals(request.mode()) && mayPromote(caller, pairs, file),
                rollout -> isContradicted(caller, pairs, request, rollout));
        if (releases(request)) earlier.stopObsolete(caller);
        EditProtection protection =
                new EditProtection(store, environment, ReadLevel.LINEARIZABLE, caller.rights(), readIntent(request));
        PromotionPlan plan = plan(caller, pairs, request, protection, earlier);
        if ("dry-run".equals(request.mode())) return requireEffect(plan, execute(caller, plan, request));
        forEachSource(
                caller,
                pairs,
                protection.listFiles(),
                source -> protection.settleEmergencies(source.file(), source.format(), source.next()));
        Delivered<PromoteResponse> response = execute(caller, plan, request);
        forEachSource(caller, pairs, protection.listStoppedFiles(), protection::settleEdits);
        return requireEffect(plan, response);
    }

    /** A run that has withdrawn a request, or has met a rollout of an earlier run, has had its effect. */
    private static Delivered<PromoteResponse> requireEffect(PromotionPlan plan, Delivered<PromoteResponse> response) {
        PromoteResponse result = response.result();
        if (result.outcome().equals("unchanged") && result.withdrawn() == null && result.earlierRollouts() == null)
            plan.requireNothingKept();
        return response;
    }

    /** Passes on what a promotion of all keys would write to each of these files. */
    private void forEachSource(
            Principal caller, FilePairing pairs, Set<Coordinate> targets, Consumer<EditProtection.Candidate> action) {
        for (Coordinate file : targets) {
            if (!mayPromote(caller, pairs, file)) continue;
            Optional<FileView> source = reader.findCurrent(caller, pairs.toSource(file));
            action.accept(new EditProtection.Candidate(
                    file,
                    source.map(FileView::format).orElse(Format.BINARY),
                    reader.findCurrent(caller, file)
                            .map(view -> view.release().text())
                            .orElse(null),
                    source.map(view -> view.release().text()).orElse(null),
                    SecretAliases.NONE));
        }
    }

    private static Intent readIntent(PromoteRequest request) {
        return Intent.of(Boolean.TRUE.equals(request.intended()));
    }

    private static boolean releases(PromoteRequest request) {
        return request.mode() == null || request.mode().equals("release");
    }

    /** A rollout that queues or overrides keeps its content, which must therefore have all values. */
    private static boolean mergesIntoRollouts(PromoteRequest request) {
        String ifBusy = request.rollout() == null ? null : request.rollout().taken();
        return ifBusy == null || ifBusy.equals("refuse");
    }

    /** Returns whether a promotion onto the content of a rollout would change one of the rollout's keys, or its source lacks one. */
    private boolean isContradicted(Principal caller, FilePairing pairs, PromoteRequest request, FileRollout rollout) {
        Coordinate file = rollout.file();
        FileView source = reader.findCurrent(caller, pairs.toSource(file)).orElse(null);
        StoredRelease delivered = rollout.after();
        if (source == null || delivered == null) return false;
        FileComparison comparison = new FileComparison(
                reader.readRelease(
                        caller, pairs, pairs.toSource(file), source.release().number()),
                reader.readRelease(caller, pairs, file, delivered.release().number()),
                secrets,
                resolver,
                caller.rights());
        if (comparison.kind() == DifferenceKind.EQUAL) return false;
        FileEdit.PutEncrypted put = planFile(
                        comparison, file, select(request, write -> List.of(), KeySet.NONE, Map.of()))
                .put();
        if (put != null && !rollout.agreesWith(source.format(), put.content())) return true;
        return comparison.lacksAny(rollout.findKeys(), new KeyPatterns(orEmpty(request.keys())));
    }

    /** Returns the differences that stay in the files which a profile's file overrides, as far as the caller may read them. */
    private Map<String, KeepReason> findKeptInBases(Principal caller, FilePairing pairs, Coordinate file) {
        Map<String, KeepReason> kept = new HashMap<>();
        for (String name : pairs.listBases(file)) {
            Coordinate base = new Coordinate(file.environment(), file.application(), file.cluster(), name);
            reader.readCurrent(caller, pairs, pairs.toSource(base))
                    .ifPresent(source -> reader.readCurrent(caller, pairs, base)
                            .ifPresent(target -> new FileComparison(source, target, secrets, resolver, caller.rights())
                                    .findKept(store, List.of(), Map::of)
                                    .forEach(kept::putIfAbsent)));
        }
        return kept;
    }

    private PromotionPlan plan(
            Principal caller,
            FilePairing pairs,
            PromoteRequest request,
            EditProtection protection,
            EarlierRollouts earlier) {
        PromotionScope scope = pairs.scope();
        Set<String> unmatched = new LinkedHashSet<>(orEmpty(request.keys()));
        List<FileComparison.Plan> plans = new ArrayList<>();
        Map<Long, String> origins = new TreeMap<>(Comparator.reverseOrder());
        ReleaseAuthors authors = new ReleaseAuthors(store);
        StringBuilder basis = new StringBuilder(scope.from());
        AtomicLong size = new AtomicLong();
        reader.read(caller, pairs, (source, target) -> {
            FileComparison comparison = new FileComparison(source, target, secrets, resolver, caller.rights());
            comparison.warnOfMovedWildcards();
            unmatched.removeIf(comparison::hasKey);
            if (comparison.kind() == DifferenceKind.EQUAL) return;
            FileComparison.Plan plan = planFile(
                    comparison,
                    target.file(),
                    select(
                            request,
                            write -> protection.check(write, orEmpty(request.undoEmergency())),
                            mergesIntoRollouts(request) ? earlier.findKeys(target.file()) : KeySet.NONE,
                            comparison.findKept(
                                    store,
                                    comparison.listProtected(protection, orEmpty(request.undoEmergency())),
                                    () -> findKeptInBases(caller, pairs, target.file()))));
            if (plan.put() != null) {
                caller.require(target.file(), Verb.EDIT);
                requireAccepted(caller, source, request);
                basis.append(List.of(
                        target.file(),
                        source.release(),
                        target.release(),
                        plan.description().keys()));
                if (!plan.copiedSecrets().isEmpty()) basis.append(plan.copiedSecrets());
                List<String> keys = target.release() == 0
                        ? List.of()
                        : plan.description().keys().stream()
                                .map(ComparedKey::key)
                                .toList();
                for (Release origin : authors.findOrigins(source.file(), Objects.requireNonNull(source.view()), keys)) {
                    authors.add(source.file(), origin);
                    String message = authors.readMessage(source.file(), origin);
                    if (!message.isBlank() && origins.size() < ORIGINS_MAX) origins.put(origin.revision(), message);
                }
            }
            countSize(plan.description(), size);
            if (plan.put() != null || !plan.description().skipped().isEmpty()) plans.add(plan);
        });
        if (!unmatched.isEmpty())
            throw new AttuneException(
                    ErrorCode.NOT_FOUND,
                    "Neither environment has the key " + unmatched.iterator().next() + " in " + scope.file() + ".");
        return warnOfUnknownAuthors(
                caller,
                authors,
                new PromotionPlan(
                        pairs,
                        plans,
                        origins.values().stream().distinct().toList(),
                        authors.toList(),
                        Digests.sha256(Bytes.utf8(basis.toString())),
                        earlier.describe()));
    }

    private PromotionPlan warnOfUnknownAuthors(Principal caller, ReleaseAuthors authors, PromotionPlan plan) {
        if (!authors.listGaps().isEmpty() && releaser.readRules(caller, plan).approvals() > 0)
            authors.listGaps().forEach(each -> RequestWarnings.add(WarningCode.AUTHORS_INCOMPLETE, each));
        return plan;
    }

    private static FileComparison.Selection select(
            PromoteRequest request,
            Function<EditProtection.Candidate, List<CodedWarning>> protection,
            KeySet rollingOut,
            Map<String, KeepReason> kept) {
        return new FileComparison.Selection(
                new KeyPatterns(orEmpty(request.keys())),
                Boolean.TRUE.equals(request.prune()),
                !orEmpty(request.file()).isEmpty(),
                Boolean.TRUE.equals(request.copySecrets()),
                protection,
                rollingOut,
                kept);
    }

    private static boolean mayPromote(Principal caller, FilePairing pairs, Coordinate file) {
        return pairs.includes(file)
                && caller.rights().allows(Verb.EDIT, file)
                && caller.rights().allows(Verb.READ, pairs.toSource(file));
    }

    /** A release can be current although its instances reject it, for example if none of them voted in time. */
    private void requireAccepted(Principal caller, FilePairReader.Side source, PromoteRequest request) {
        if (request.rollout() != null && "immediate".equals(request.rollout().strategy())) return;
        files.findRejection(caller, source.file(), source.release()).ifPresent(reason -> {
            throw new AttuneException(
                    ErrorCode.FAILED_PRECONDITION,
                    "Nothing was promoted: an instance rejects release " + source.release() + " of " + source.file()
                            + ": " + reason + ". To promote it anyway, use --strategy immediate.");
        });
    }

    private static void validate(PromoteRequest request) {
        List<String> keys = request.keys();
        if (keys != null
                && (keys.isEmpty()
                        || keys.size() > PATTERNS_MAX
                        || orEmpty(request.file()).isEmpty()
                        || keys.stream().anyMatch(key -> orEmpty(key).isEmpty())))
            throw FileRequests.invalid(
                    "keys: not accepted (expected: 1.." + PATTERNS_MAX + " keys, and the file that has them)");
        if (request.mode() != null && !Set.of("dry-run", "draft", "release").contains(request.mode()))
            throw FileRequests.invalid("mode: unknown (expected: dry-run, draft or release)");
        if (orEmpty(request.message()).length() > Release.MESSAGE_LENGTH_MAX / 4)
            throw FileRequests.invalid(
                    "message: too long (expected: <= " + Release.MESSAGE_LENGTH_MAX / 4 + " characters)");
    }

    private static FileComparison.Plan planFile(
            FileComparison comparison, Coordinate file, FileComparison.Selection selection) {
        try {
            return comparison.plan(selection);
        } catch (AttuneException e) {
            throw new AttuneException(e.code(), file + ": " + e.getMessage(), e);
        }
    }

    private Delivered<PromoteResponse> execute(Principal caller, PromotionPlan plan, PromoteRequest request) {
        List<FileEdit.PutEncrypted> puts = plan.puts();
        boolean plansStop =
                !releases(request) && plan.earlierRollouts().stream().anyMatch(SourceRollout::obsolete);
        if (puts.isEmpty()) {
            if (!releases(request))
                return Delivered.atOnce(plan.toResponse(plansStop ? "planned" : "unchanged", null, null, List.of()));
            List<String> withdrawn =
                    releaser.withdrawObsolete(caller, plan, request).withdrawn();
            Long running = plan.earlierRollouts().stream()
                    .filter(each -> !each.obsolete())
                    .map(SourceRollout::number)
                    .findFirst()
                    .orElse(null);
            return Delivered.atOnce(
                    plan.toResponse(running == null ? "unchanged" : "rollout-started", null, running, withdrawn));
        }
        if (request.digest() != null && !request.digest().equals(plan.digest()))
            throw new AttuneException(
                    ErrorCode.CONFLICT, "A file was released after the plan was made. Review the new plan.");
        long bytes = puts.stream().mapToLong(put -> put.content().size()).sum();
        if (puts.size() > Change.FILES_MAX || bytes > Change.BYTES_MAX)
            throw new AttuneException(
                    ErrorCode.TOO_LARGE,
                    "files: " + puts.size() + " with " + bytes + " bytes (expected: <= " + Change.FILES_MAX
                            + " with <= " + Change.BYTES_MAX + " bytes; promote one "
                            + (plan.scope().application().isEmpty() ? "application" : "file") + " at a time)");
        UnsetSecretCheck.check(plan, () -> releaser.readRules(caller, plan).approvals() > 0);
        if (plansStop) new DryRuns(pipeline).checkDraft(plan.toDryRun());
        else new DryRuns(pipeline).checkRelease(plan.toDryRun());
        // Even a dry run returns the secrets encrypted for the target.
        for (FileComparison.Plan each : plan.files())
            if (each.put() != null)
                secretReads.recordCopy(caller, plan.scope().from(), each.put().file(), each.copiedSecrets());
        return "dry-run".equals(request.mode())
                ? Delivered.atOnce(plan.toResponse("planned", null, null, List.of()))
                : releaser.release(caller, plan, request);
    }
}
