package dev.attune.services.delivery.changes;

import dev.attune.access.FilePermissions;
import dev.attune.access.Permission;
import dev.attune.access.Principal;
import dev.attune.access.Verb;
import dev.attune.api.ApiValues;
import dev.attune.api.changes.ChangeComment;
import dev.attune.api.changes.ChangeDetails;
import dev.attune.api.changes.ChangeRequest;
import dev.attune.api.rollouts.StartRolloutRequest;
import dev.attune.config.change.Change;
import dev.attune.config.change.ChangeDigest;
import dev.attune.config.change.ChangeEdit;
import dev.attune.config.change.ChangeFlow;
import dev.attune.config.change.ChangeState;
import dev.attune.config.format.Document;
import dev.attune.http.Preconditions;
import dev.attune.http.RequestWarnings;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.FreeText;
import dev.attune.model.config.Release;
import dev.attune.model.kv.Compare;
import dev.attune.model.kv.Operation;
import dev.attune.rollout.record.RolloutRecord;
import dev.attune.services.auth.departures.Releaser;
import dev.attune.services.base.audit.Audit;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.Transactions;
import dev.attune.services.delivery.changes.StoredChanges.StoredChange;
import dev.attune.services.delivery.rollouts.RolloutOperations;
import dev.attune.services.files.FileRequests;
import dev.attune.services.files.imports.StaleReferences;
import dev.attune.services.write.DryRunVote;
import dev.attune.services.write.EditResolver;
import dev.attune.services.write.WritePipeline;
import dev.attune.services.write.plan.PlannedWrites;
import dev.attune.services.write.record.Delivered;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates, reviews, releases and rolls back changes, each as a whole. A caller needs the permission on every file of a
 * change, and lists omit the changes that the caller may not read. Each step is recorded under the caller's name.
 * Thread-safe; blocks.
 */
public final class ChangeService {
    private static final Logger LOG = LoggerFactory.getLogger(ChangeService.class);
    private static final int REFERENCE_CHECKS_MAX = 40;

    private final KeyspaceClient reads;
    private final WritePipeline pipeline;
    private final ChangeEncryptor encryptor;
    private final Audit audit;
    private final Clock clock;
    private final StoredChanges stored;
    private final ReviewReceipts receipts;
    private final ChangeReleases releases;
    private final ChangeRollback rollback;
    private final ChangeScheduler scheduler;
    private final CommentStore comments;
    private final SecureRandom random = new SecureRandom();

    public ChangeService(
            KeyspaceClient reads, WritePipeline pipeline, RolloutOperations rollouts, Audit audit, Clock clock) {
        this.reads = reads;
        this.pipeline = pipeline;
        this.encryptor = new ChangeEncryptor(reads, new EditResolver(pipeline));
        this.audit = audit;
        this.clock = clock;
        this.stored = new StoredChanges(reads, audit);
        this.receipts = new ReviewReceipts(reads);
        this.releases = new ChangeReleases(stored, reads, pipeline, rollouts, audit, clock);
        this.rollback = new ChangeRollback(reads, pipeline, audit);
        this.scheduler = new ChangeScheduler(stored, releases, clock);
        this.comments = new CommentStore(reads, audit, clock);
    }

    /**
     * An edit with its content (empty for a deletion) and the content's {@link Document#suppliedSecrets}.
     *
     * @param plaintext whether to leave an unmarked value in plaintext although it replaces a secret
     */
    public record Text(ChangeEdit edit, Bytes text, Set<String> suppliedSecrets, boolean plaintext) {
        public Text(ChangeEdit edit, Bytes text, Set<String> suppliedSecrets) {
            this(edit, text, suppliedSecrets, false);
        }

        public Text(ChangeEdit edit, Bytes text) {
            this(edit, text, Set.of());
        }

        Text withContent(Document encrypted) {
            Set<String> supplied = new HashSet<>(suppliedSecrets);
            supplied.addAll(encrypted.suppliedSecrets());
            return new Text(edit, encrypted.bytes(), supplied);
        }
    }

    /**
     * Creates a draft. Each content is validated as for a release.
     *
     * @param rollout the rollout that the approvals are to cover; null for the default
     */
    public Change create(
            Principal caller,
            String environment,
            String message,
            List<Text> given,
            @Nullable StartRolloutRequest rollout) {
        return createWithCoauthors(
                caller, environment, new ChangeRequest(message, null, rollout, null, null, null), given, List.of());
    }

    /** Creates a draft with the message and the release plan of a request. Its coauthors may not approve it. */
    public Change createWithCoauthors(
            Principal caller, String environment, ChangeRequest request, List<Text> given, List<String> coauthors) {
        String message = ApiValues.orEmpty(request.message());
        List<Text> texts = encryptor.encrypt(caller, environment, given);
        Change change =
                draft(generateId(), caller, message, clock.millis(), texts).withCoauthors(coauthors);
        return storeDraft(caller, environment, change, texts, ChangeJson.readPlan(request));
    }

    /** Creates a draft that is to be released by the default strategy. */
    public Change create(Principal caller, String environment, String message, List<Text> given) {
        return create(caller, environment, message, given, null);
    }

    /**
     * Creates a draft with the rollout and the release time that its author requests.
     *
     * @param revises the ID of a change whose coauthors the draft inherits; empty for none
     */
    Change createWithPlan(
            Principal caller, String environment, String message, List<Text> given, ReleasePlan plan, String revises) {
        List<String> coauthors = revises.isEmpty()
                ? List.of()
                : readAuthorized(caller, Verb.READ, environment, revises)
                        .change()
                        .listSourceAuthors();
        List<Text> texts = prepareRequested(caller, environment, given);
        return storeDraft(
                caller,
                environment,
                draft(
                                generateId(),
                                caller,
                                releases.addDeclarations(environment, message, texts),
                                clock.millis(),
                                texts)
                        .withCoauthors(coauthors),
                texts,
                plan);
    }

    private List<Text> prepareRequested(Principal caller, String environment, List<Text> given) {
        return releases.addReplacedRules(environment, encryptor.encrypt(caller, environment, given));
    }

    private Change storeDraft(Principal caller, String environment, Change change, List<Text> texts, ReleasePlan plan) {
        validate(environment, change, texts);
        Operation planWrite = checkPlan(caller, environment, change, plan);
        List<Operation> puts = planPuts(environment, change, texts);
        puts.add(planWrite);
        puts.add(audit.record(caller.name(), "change.create", environment + "/" + change.id(), change.message()));
        Compare fresh = Compare.absent(Change.key(environment, change.id()));
        stored.runIf(List.of(fresh), puts);
        return change;
    }

    /** Validates what an author requests, and returns the operation that stores it. */
    private Operation checkPlan(Principal author, String environment, Change change, ReleasePlan plan) {
        StartRolloutRequest rollout = plan.rollout();
        if (change.editsCanary() && (rollout != null || change.edits().size() > 1))
            throw FileRequests.invalid("canary: with a rollout or other files (expected: a change of its own)");
        boolean mayRelease = isAllowed(author, Verb.RELEASE, environment, change);
        if (!mayRelease && rollout != null && (rollout.webhook() != null || "override".equals(rollout.taken())))
            throw new AttuneException(
                    ErrorCode.PERMISSION_DENIED,
                    "A webhook or the override of another rollout needs the release permission.");
        releases.prepare(environment, change, rollout);

        Releaser releaser = mayRelease && plan.atMillis() > 0 ? toReleaser(author) : null;
        return new ReleasePlan(
                        rollout, plan.atMillis(), mayRelease, null, plan.reviewers(), plan.intended(), false, releaser)
                .toWrite(environment, change.id());
    }

    private @Nullable Releaser toReleaser(Principal caller) {
        return Releaser.of(reads, caller, clock.millis());
    }

    private static boolean isAllowed(Principal caller, Verb verb, String environment, Change change) {
        return isAllowed(caller.rights(), verb, environment, change);
    }

    static boolean isAllowed(FilePermissions rights, Verb verb, String environment, Change change) {
        return change.edits().stream()
                .allMatch(each -> affectsAllOverlays(verb, each)
                        ? rights.allows(verb, environment, each.application(), each.file())
                        : rights.allows(verb, change.file(environment, each)));
    }

    /** The overlays of a file share its settings. */
    private static boolean affectsAllOverlays(Verb verb, ChangeEdit edit) {
        return verb != Verb.READ && edit.settings() != null;
    }

    /** Returns the environments that have changes, as far as the caller may see them. */
    public List<String> listEnvironments(Principal caller) {
        caller.require(Permission.KNOWN);
        return stored.listEnvironments().stream().filter(caller.rights()::sees).toList();
    }

    String generateId() {
        byte[] unique = new byte[6];
        random.nextBytes(unique);
        return HexFormat.of().formatHex(unique);
    }

    private static Change draft(String id, Principal author, String message, long createdMillis, List<Text> texts) {
        List<ChangeEdit> edits = texts.stream().map(Text::edit).toList();
        return new Change(
                id, ChangeState.DRAFT, author.name(), message, createdMillis, edits, List.of(), 0, "", List.of());
    }

    /** Replaces the edits and the release plan of a draft. Only its author may. */
    Change edit(Principal caller, String environment, String id, String message, List<Text> given, ReleasePlan plan) {
        List<Text> texts = prepareRequested(caller, environment, given);
        return new Transactions(reads).run(view -> {
            StoredChange held = readAuthorized(caller, Verb.EDIT, environment, id);
            Preconditions.require(digest(held));
            try {
                return replaceDraft(caller, held, releases.addDeclarations(environment, message, texts), texts, plan);
            } catch (AttuneException e) {
                boolean isOvertaken = e.code() == ErrorCode.CONFLICT
                        && stored.read(environment, id).revision() != held.revision();
                throw isOvertaken ? view.outdated() : e;
            }
        });
    }

    /** Creates or replaces a draft. Fails with {@code CONFLICT} if it is no longer as the caller has read it. */
    public Change saveIfUnchanged(
            Principal caller, String environment, DraftVersion read, String message, List<Text> given) {
        List<Text> texts = encryptor.encrypt(caller, environment, given);
        if (read.change() == null)
            return storeDraft(
                    caller,
                    environment,
                    draft(read.id(), caller, message, clock.millis(), texts),
                    texts,
                    ReleasePlan.NONE);
        StoredChange held = stored.requireVersion(readAuthorized(caller, Verb.EDIT, environment, read.id()), read);
        return replaceDraft(caller, held, message, texts, ReleasePlan.NONE);
    }

    private Change replaceDraft(
            Principal caller, StoredChanges.StoredChange held, String message, List<Text> texts, ReleasePlan plan) {
        String environment = held.environment();
        String id = held.change().id();
        held.flow().requireOpen(held.change());
        if (!held.change().author().equals(caller.name()))
            throw new AttuneException(
                    ErrorCode.PERMISSION_DENIED, "Only " + held.change().author() + " may edit this draft.");
        Change next = draft(id, caller, message, held.change().createdMillis(), texts)
                .withCoauthors(held.change().coauthors());
        validate(environment, next, texts);
        Operation planWrite = checkPlan(caller, environment, next, plan);
        List<Operation> puts = planPuts(environment, next, texts);
        puts.add(planWrite);
        for (int i = texts.size(); i < held.change().edits().size(); i++)
            puts.add(Operation.Delete.of(Change.textKey(environment, id, i)));
        puts.add(audit.record(caller.name(), "change.edit", environment + "/" + id, message));
        stored.run(held, puts);
        return next;
    }

    private static List<Operation> planPuts(String environment, Change change, List<Text> texts) {
        List<Operation> puts = new ArrayList<>();
        puts.add(Operation.Put.of(Change.key(environment, change.id()), change.encode()));
        for (int i = 0; i < texts.size(); i++)
            puts.add(Operation.Put.of(
                    Change.textKey(environment, change.id(), i), texts.get(i).text()));
        return puts;
    }

    private PlannedWrites validate(String environment, Change change, List<Text> texts) {
        ChangeEncryptor.requireSize(
                texts.size(),
                texts.stream().mapToLong(each -> each.text().size()).sum());
        return releases.check(environment, change, texts);
    }

    /** Passes on the changes of an environment that the caller may see, newest first, while {@code visit} returns true. */
    public void scan(Principal caller, String environment, String before, Predicate<Change> visit) {
        caller.require(List.of(Verb.READ), environment, "", "");
        stored.scan(
                environment,
                before,
                change -> !isAllowed(caller, Verb.READ, environment, change) || visit.test(change));
    }

    /** Returns the matching changes that the caller may see, newest first. */
    public List<Change> find(Principal caller, String environment, Predicate<Change> matches) {
        ChangePageBuilder page = new ChangePageBuilder(ChangePageBuilder.NO_LIMIT);
        scan(caller, environment, "", change -> !matches.test(change) || page.add(change));
        return page.build().changes();
    }

    /**
     * A filter for listing changes.
     *
     * @param states empty for any
     * @param before the id of a change; only older ones are listed. Empty to begin with the newest
     * @param reviewer lists only the changes that request this user's review; empty for all
     */
    public record Criteria(Set<ChangeState> states, String before, int limit, String reviewer) {
        public Criteria(Set<ChangeState> states, String before, int limit) {
            this(states, before, limit, "");
        }
    }

    /**
     * @param before the cursor for the next page; empty on the last page
     */
    public record Page(List<Change> changes, String before) {}

    /** Returns a page of the changes that the caller may see, newest first. */
    public Page list(Principal caller, String environment, Criteria criteria) {
        caller.require(List.of(Verb.READ), environment, "", "");
        ChangePageBuilder page = new ChangePageBuilder(criteria.limit);
        Predicate<Change> matches = stored.selectByReviewer(environment, criteria.reviewer)
                .and(each -> criteria.states.isEmpty() || criteria.states.contains(each.state()));
        scan(caller, environment, criteria.before, each -> !matches.test(each) || page.add(each));
        return page.build();
    }

    /** Returns the IDs of those changes that conflict with a newer release. */
    public List<String> findOutdated(Principal caller, String environment, List<Change> changes) {
        caller.require(List.of(Verb.READ), environment, "", "");
        return changes.stream()
                .filter(each -> releases.isOutdated(environment, each))
                .map(Change::id)
                .toList();
    }

    /** Returns a change. Fails with {@code NOT_FOUND}. */
    public Change get(Principal caller, String environment, String id) {
        return readAuthorized(caller, Verb.READ, environment, id).change();
    }

    /** Returns the contents of a change in the order of its edits, and records that an approver has read them. */
    public List<Bytes> texts(Principal caller, String environment, String id) {
        return readForReview(caller, readAuthorized(caller, Verb.READ, environment, id));
    }

    /** Returns everything that a reviewer needs, and records that an approver has read it. */
    ChangeDetails review(Principal caller, String environment, String id) {
        StoredChange held = readAuthorized(caller, Verb.READ, environment, id);
        List<Bytes> texts = readForReview(caller, held);
        List<ChangeComment> all = comments.list(environment, id);
        return ChangeJson.toDetails(
                held,
                texts,
                all,
                releases.findConflicts(held, texts),
                releases.compareWithCanary(held, texts).orElse(null),
                findUndone(environment, List.of(held.change())).get(id),
                !held.change().author().equals(caller.name()) && isBlockedAsAuthor(caller, held));
    }

    /** Returns who has undone each of the first released changes, by their IDs. */
    Map<String, String> findUndone(String environment, List<Change> changes) {
        return releases.findUndone(environment, changes);
    }

    /** Returns why the guards of the planned rollout cannot be evaluated yet, or an empty string. */
    String checkGuards(Principal caller, String environment, String id) {
        StoredChange held = readAuthorized(caller, Verb.READ, environment, id);
        return releases.prepare(environment, held.change(), held.plan().findRollout(held.change()));
    }

    /** Adds a comment for a caller who may edit, approve or release the change. Approvals are unaffected. */
    ChangeComment comment(Principal caller, String environment, String id, String text) {
        StoredChange held = readAuthorized(caller, Verb.READ, environment, id);
        requireCommenter(verb -> isAllowed(caller, verb, environment, held.change()));
        return comments.add(environment, id, caller.name(), FreeText.requireNoSecret("comment", text));
    }

    static void requireCommenter(Principal caller, String environment) {
        requireCommenter(verb -> caller.rights().allows(verb, environment, "", ""));
    }

    private static void requireCommenter(Predicate<Verb> allowed) {
        if (Stream.of(Verb.EDIT, Verb.APPROVE, Verb.RELEASE).noneMatch(allowed))
            throw new AttuneException(
                    ErrorCode.PERMISSION_DENIED,
                    "A comment needs the permission to edit, approve or release the change.");
    }

    private List<Bytes> readForReview(Principal caller, StoredChange held) {
        List<Bytes> texts = stored.texts(held.environment(), held.change());
        if (!mayApproveLater(caller, held)) return texts;
        receipts.recordRead(held, caller.name(), held.digest(texts));
        return texts;
    }

    private static boolean mayApproveLater(Principal caller, StoredChange held) {
        Change change = held.change();
        return change.state() != ChangeState.RELEASED
                && change.state() != ChangeState.REJECTED
                && (held.rules().approvals() > 0
                        ? !change.author().equals(caller.name())
                        : change.state() == ChangeState.REVIEW)
                && isAllowed(caller, Verb.APPROVE, held.environment(), change);
    }

    private String digest(StoredChange held) {
        return held.digest(stored.texts(held.environment(), held.change()));
    }

    /** Submits a change for approval. */
    public Change submit(Principal caller, String environment, String id) {
        return submit(readAuthorized(caller, Verb.EDIT, environment, id), caller, List.of());
    }

    /** Submits a change that the caller would release now. If the caller may release it, its last approval does. */
    public Change submitForRelease(Principal caller, String environment, String id) {
        StoredChange held = readAuthorized(caller, Verb.EDIT, environment, id);
        if (held.rules().approvals() == 0
                || held.plan().atMillis() > 0
                || !isAllowed(caller, Verb.RELEASE, environment, held.change())) return submit(held, caller, List.of());
        return submit(
                held,
                caller,
                List.of(held.plan()
                        .asReleasedOnApproval()
                        .withReleaser(toReleaser(caller))
                        .toWrite(environment, id)));
    }

    private Change submit(StoredChange held, Principal caller, List<Operation> additional) {
        return stored.step(
                withScheduler(caller, held),
                caller.name(),
                "change.submit",
                (flow, change) -> scheduleIfApproved(caller, held, addSubmitter(flow.submit(change), caller)),
                additional);
    }

    /** Whoever asks for the approval of another's draft counts as an author, so that a release still takes two people who want it. */
    private static Change addSubmitter(Change change, Principal caller) {
        if (change.state() != ChangeState.REVIEW || change.isWrittenBy(caller.name())) return change;
        return change.withCoauthors(Stream.concat(change.coauthors().stream(), Stream.of(caller.name()))
                .toList());
    }

    /** A requested time whose author may not release is scheduled on the permission of whoever completes the approval. */
    private StoredChange withScheduler(Principal caller, StoredChange held) {
        return held.plan().atMillis() == 0 || held.plan().authorMayRelease()
                ? held
                : held.withPlan(held.plan().withReleaser(toReleaser(caller)));
    }

    private Change scheduleIfApproved(Principal caller, StoredChange held, Change next) {
        boolean mayRelease = isAllowed(caller, Verb.RELEASE, held.environment(), next);
        return held.plan().scheduleIfApproved(held.flow(), next, mayRelease, clock.millis());
    }

    /**
     * Approves a change, and releases it if its submitter has asked for that. Fails with {@code CONFLICT} when its content is not what was reviewed.
     *
     * @param reviewed the {@link ChangeDigest} of what the caller reviewed; empty to use what the caller last read
     */
    public Change approve(Principal caller, String environment, String id, String reviewed) {
        StoredChange held = readAuthorized(caller, Verb.APPROVE, environment, id);
        Change approved = scheduleIfApproved(caller, held, held.flow().approve(held.change(), caller.name()));
        if (isBlockedAsAuthor(caller, held))
            throw new AttuneException(
                    ErrorCode.PERMISSION_DENIED,
                    "The submitter, or the author of the commit or of the promoted release, may not approve this change (expected: somebody else).");
        receipts.requireReviewed(held, caller.name(), reviewed, digest(held));
        List<String> files = approved.edits().stream()
                .map(edit -> new Coordinate(environment, edit.application(), edit.cluster(), edit.file()).toString())
                .toList();
        List<Operation> byFile = audit.recordTargets(caller.name(), "file.approve", files, "change " + id);
        stored.step(withScheduler(caller, held), caller.name(), "change.approve", (flow, change) -> approved, byFile);
        return approved.state() == ChangeState.APPROVED && held.plan().releasesOnApproval()
                ? scheduler.releaseApproved(environment, approved)
                : approved;
    }

    private static boolean isBlockedAsAuthor(Principal caller, StoredChange held) {
        return held.rules().approvals() > 0 && held.change().isWrittenBy(caller.name());
    }

    public Change reject(Principal caller, String environment, String id, String why) {
        return step(caller, Verb.APPROVE, environment, id, "change.reject", (flow, change) -> flow.reject(change, why));
    }

    /** Closes a change that its author or its source no longer wants. Like reopening, this needs only the permission to edit. */
    public Change withdraw(Principal caller, String environment, String id, String why) {
        return step(caller, Verb.EDIT, environment, id, "change.close", (flow, change) -> flow.close(change, why));
    }

    /** Turns a change into a draft again. */
    public Change reopen(Principal caller, String environment, String id) {
        StoredChange held = readAuthorized(caller, Verb.EDIT, environment, id);
        List<Operation> receipt = receipts.planReopen(held, digest(held));
        return stored.step(held, caller.name(), "change.reopen", ChangeFlow::reopen, receipt);
    }

    /**
     * Schedules the release of an approved change. The same time confirms a held schedule, which keeps its rollout.
     *
     * @param dueMillis 0 to cancel the schedule
     * @param rollout null for the rollout that the author requested, if any
     */
    public Change schedule(
            Principal caller, String environment, String id, long dueMillis, @Nullable StartRolloutRequest rollout) {
        StoredChange held = readAuthorized(caller, Verb.RELEASE, environment, id);
        if (dueMillis > 0) held.requireApprovedTime(dueMillis, clock.millis());
        boolean confirms = dueMillis > 0 && dueMillis == held.change().dueMillis() && stored.awaitsConfirmation(held);
        ReleasePlan plan = confirms && rollout == null
                ? held.plan()
                : held.plan().withScheduled(rollout == null ? null : held.requireApprovedRollout(rollout));
        releases.prepare(environment, held.change(), plan.scheduled());
        return stored.step(
                held.withPlan(plan.withReleaser(dueMillis > 0 ? toReleaser(caller) : plan.releaser())),
                caller.name(),
                "change.schedule",
                (flow, change) -> flow.schedule(change, dueMillis),
                // A restore holds only the schedules that were written before it.
                confirms ? List.of(StoredChanges.planSchedule(environment, held.change())) : List.of());
    }

    private Change step(
            Principal caller,
            Verb verb,
            String environment,
            String id,
            String action,
            BiFunction<ChangeFlow, Change, Change> step) {
        return stored.step(readAuthorized(caller, verb, environment, id), caller.name(), action, step);
    }

    /** Collects the votes of the running instances on an open change. They run only checks without side effects. */
    public DryRunVote voteOnDryRun(Principal caller, String environment, String id) {
        StoredChange held = readAuthorized(caller, Verb.READ, environment, id);
        if (!held.change().state().isOpen())
            throw new AttuneException(ErrorCode.FAILED_PRECONDITION, "Change " + id + " is not open.");
        return releases.voteOnDryRun(environment, held.change(), stored.texts(environment, held.change()));
    }

    /** Works like {@link #voteOnDryRun}, for edits that are not stored. */
    public DryRunVote voteOnEdits(Principal caller, String environment, List<Text> given) {
        List<Text> texts = encryptor.encrypt(caller, environment, given);
        Change change = draft(generateId(), caller, "", clock.millis(), texts);
        validate(environment, change, texts);
        return releases.voteOnDryRun(
                environment, change, texts.stream().map(Text::text).toList());
    }

    /** Releases a change as it was approved: by its planned rollout, its rollout policy or the default strategy of the environment. */
    public Delivered<Change> release(Principal caller, String environment, String id) {
        return release(caller, environment, id, false);
    }

    /** @param intended adds an intent, which only a change without required approvals accepts */
    Delivered<Change> release(Principal caller, String environment, String id, boolean intended) {
        // The last approval may have released it. An undone change is refused, because this would not bring it back.
        StoredChange held =
                readAuthorized(caller, Verb.RELEASE, environment, id).withIntent(intended);
        Change change = held.change();
        if ((change.state() == ChangeState.RELEASING && held.plan().releasesOnApproval())
                || (change.state() == ChangeState.RELEASED
                        && findUndone(environment, List.of(change)).isEmpty())) return Delivered.atOnce(change);
        return releases.release(
                () -> readAuthorized(caller, Verb.RELEASE, environment, id).withIntent(intended), caller.name());
    }

    /** Releases an open change now, bypassing approvals and freezes. The reason is audited and announced. */
    public Delivered<Change> releaseInEmergency(Principal caller, String environment, String id, String reason) {
        return releaseInEmergency(caller, environment, id, reason, false);
    }

    Delivered<Change> releaseInEmergency(
            Principal caller, String environment, String id, String reason, boolean intended) {
        caller.require(List.of(Verb.RELEASE, Verb.EMERGENCY), environment, "", "");
        if (reason.length() > Release.MESSAGE_LENGTH_MAX / 2) throw FileRequests.invalid("message: too long");
        Supplier<StoredChange> change = () -> {
            StoredChange held = readAuthorized(caller, Verb.RELEASE, environment, id);
            held.change()
                    .edits()
                    .forEach(each -> caller.require(held.change().file(environment, each), Verb.EMERGENCY));
            return held.inEmergency(FreeText.requireNoSecret("message", reason)).withIntent(intended);
        };
        Delivered<Change> released = releases.release(change, caller.name());
        try {
            comments.add(environment, id, caller.name(), "Emergency release: " + reason);
        } catch (AttuneException e) {
            // The history and the audit log have the reason too.
            LOG.warn("event=emergency-comment-not-stored change={}", id, e);
        }
        return released;
    }

    /** Adds a note if other files still refer to a secret that a released change has replaced. */
    void checkReferences(Principal caller, String environment, Change change) {
        IntStream.range(0, Math.min(change.results().size(), REFERENCE_CHECKS_MAX))
                .mapToObj(i -> StaleReferences.describe(
                        reads,
                        caller,
                        change.file(environment, change.edits().get(i)),
                        change.results().get(i).before(),
                        change.results().get(i).after()))
                .flatMap(Optional::stream)
                .findFirst()
                .ifPresent(RequestWarnings::addNote);
    }

    /** Starts the rollout that the caller chooses, or else the one that the author requested. The change is released when that commits. */
    public RolloutRecord rollOut(Principal caller, String environment, String id, StartRolloutRequest given) {
        return rollOut(caller, environment, id, given, false);
    }

    RolloutRecord rollOut(
            Principal caller, String environment, String id, StartRolloutRequest given, boolean intended) {
        Supplier<StoredChange> change =
                () -> readAuthorized(caller, Verb.RELEASE, environment, id).withIntent(intended);
        StoredChange held = change.get();
        return releases.rollOut(
                environment,
                ChangeReleases.requireSamePlan(change, held),
                caller.name(),
                ReleasePlan.toRequest(held.change(), held.requireApprovedRollout(given)));
    }

    /** Undoes a released change as a whole, as a new change. Fails with {@code CONFLICT} naming the file when one was changed since. */
    public Delivered<Change> rollback(Principal caller, String environment, String id, String message) {
        return rollback.run(
                () -> readAuthorized(caller, Verb.ROLLBACK, environment, id), generateId(), caller.name(), message);
    }

    /** Reads a change, and requires the caller to have the permission on each of its files. */
    private StoredChange readAuthorized(Principal caller, Verb verb, String environment, String id) {
        caller.require(List.of(verb), environment, "", "");
        StoredChange held = stored.read(environment, id);
        for (ChangeEdit each : held.change().edits()) {
            if (affectsAllOverlays(verb, each))
                caller.require(List.of(verb), environment, each.application(), each.file());
            else caller.require(held.change().file(environment, each), verb);
        }
        return held;
    }

    /** Releases the scheduled changes that are due. The leader calls this about once a second. */
    public void releaseDue() {
        scheduler.releaseDue();
    }

    /** See {@link WriteChecks#runAfterStart}. */
    void checkStarted(RolloutRecord record) {
        pipeline.checks().runAfterStart(record);
    }
}
