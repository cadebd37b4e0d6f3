package dev.attune.services.notify.event;

import dev.attune.api.health.Finding;
import dev.attune.config.change.Change;
import dev.attune.config.change.ChangeEdit;
import dev.attune.config.change.ChangeFlow;
import dev.attune.config.change.ChangeState;
import dev.attune.config.instance.CrashReport;
import dev.attune.config.instance.InstanceRecord;
import dev.attune.config.instance.StartFailure;
import dev.attune.config.record.Records;
import dev.attune.config.release.FileKeys;
import dev.attune.config.release.Pointer;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.Digests;
import dev.attune.model.kv.Event;
import dev.attune.model.kv.KeyRange;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.kv.SystemKeys;
import dev.attune.rollout.plan.FileMove;
import dev.attune.rollout.record.RolloutKeys;
import dev.attune.rollout.record.RolloutRecord;
import dev.attune.rollout.record.RolloutRecordCodec;
import dev.attune.rollout.record.StoredReasons;
import dev.attune.services.base.problems.DatedProblem;
import dev.attune.services.base.problems.OpenProblem;
import dev.attune.services.instances.bake.HarmReport;
import dev.attune.services.instances.flags.FlagFinding;
import dev.attune.services.notify.event.Notification.ReleasedFile;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Derives the events of one revision from the records that it changed, so that no writer needs to know of notifications. Not thread-safe. */
public final class EventExtractor {
    /** The smallest key range that contains every source of events. */
    public static final KeyRange SOURCES =
            new KeyRange(SystemKeys.of("change/"), RolloutKeys.all().end());

    private static final Logger LOG = LoggerFactory.getLogger(EventExtractor.class);
    private static final Pattern SOURCE = Pattern.compile(
            "\\x00(?:change/|(?:flag-)?harm/|instance/|launch-(?:failure|crash)/|notify/(?:alert|emergency|rules)/|file/[^/]+/[^/]+/active/|problem/|rollout/).*");
    private static final int NAMES_SHOWN = 5;
    private static final long CRASH_LOOP_MILLIS = 3_600_000;

    private final long revision;
    private final Instant now;
    private final List<Occurrence> found = new ArrayList<>();
    private final Map<String, List<Move>> movesByApplication = new LinkedHashMap<>();

    private record Move(Coordinate file, long before, Pointer after) {}

    private EventExtractor(long revision, Instant now) {
        this.revision = revision;
        this.now = now;
    }

    /** Returns whether a change of this key can be an event. */
    public static boolean isSource(Bytes key) {
        return SOURCE.matcher(key.toUtf8()).matches();
    }

    /** Returns the events in the puts of one revision. Each put must have a source key and its previous value. */
    public static List<Occurrence> extract(long revision, List<Event> puts, Instant now) {
        EventExtractor extractor = new EventExtractor(revision, now);
        for (Event put : puts) {
            try {
                extractor.read(put.keyValue(), Optional.ofNullable(put.previous()));
            } catch (RuntimeException e) {
                // A record of a newer version must not block the events after it.
                LOG.warn("event=notification-source-unreadable revision={}", revision, e);
            }
        }
        extractor.movesByApplication.values().forEach(extractor::addRelease);
        return extractor.found;
    }

    private void read(KeyValue put, Optional<KeyValue> previous) {
        String[] path = put.key().toUtf8().substring(1).split("/", -1);
        switch (path[0]) {
            case "file" ->
                readPointer(FileKeys.parse(put.key()).file(), Pointer.decode(put), previous.map(Pointer::decode));
            case "change" ->
                readChange(path[1], Change.decode(put.value()), previous.map(each -> Change.decode(each.value())));
            case "flag-harm" -> addFlagFinding(FlagFinding.decode(put));
            case "harm" -> readHarm(HarmReport.decode(put));
            case "instance" -> readInstance(InstanceRecord.decode(put.value()));
            case "launch-failure" ->
                readStartFailure(
                        StartFailure.decode(put.value()), previous.map(each -> StartFailure.decode(each.value())));
            case "launch-crash" -> addCrash(CrashReport.decode(put.value()));
            case "problem" -> addProblem(DatedProblem.decode(put).problem());
            case "rollout" -> readRollout(put, previous);
            default -> {
                if (path[1].equals("emergency")) addEmergency(Records.read(put.value(), EmergencyRelease.class));
                else if (path[1].equals("rules")) addRelaxedRules(Records.read(put.value(), RelaxedRules.class));
                else addAlert(path[2], path[3], path[4], path[5], put.value().toUtf8());
            }
        }
    }

    private void readPointer(Coordinate file, Pointer after, Optional<Pointer> previous) {
        long before = previous.map(Pointer::stable).orElse(0L);
        if (before != after.stable()) {
            movesByApplication
                    .computeIfAbsent(file.environment() + "/" + file.application(), name -> new ArrayList<>())
                    .add(new Move(file, before, after));
        } else if (!previous.map(Pointer::gray).orElse(List.of()).equals(after.gray())) {
            String summary = after.author() + " changed the canary rules of " + file;
            List<ReleasedFile> files = List.of(new ReleasedFile(file.toString(), before, before));
            Scope scope = new Scope(file.environment(), List.of(file.application()), files);
            found.add(new Occurrence.Plain(create(EventType.CANARY, scope, summary, Map.of("author", after.author()))));
        }
    }

    private void addRelease(List<Move> moves) {
        Move first = moves.get(0);
        String author = first.after.author();
        List<ReleasedFile> files = moves.stream()
                .map(move -> new ReleasedFile(move.file.toString(), move.before, move.after.stable()))
                .toList();
        Scope scope = new Scope(first.file.environment(), List.of(first.file.application()), files);
        boolean onlyDeletes = files.stream().allMatch(file -> file.after() == 0);
        String names = join(files.stream()
                .map(file -> onlyDeletes ? file.file() : describe(file))
                .toList());
        Map<String, String> labels = Map.of("author", author);
        Notification notification =
                create(EventType.RELEASE, scope, author + (onlyDeletes ? " deleted " : " released ") + names, labels);
        Notification asRollback = create(EventType.RELEASE, scope, author + " undid a write: " + names, labels);

        // After a rollback to an older release, the message of that release does not explain the event.
        found.add(moves.stream()
                .filter(move -> move.after.stable() > move.before)
                .findFirst()
                .<Occurrence>map(move -> new Occurrence.Released(
                        notification, asRollback, FileKeys.release(move.file, move.after.stable())))
                .orElseGet(() -> new Occurrence.Plain(notification)));
    }

    private static String describe(ReleasedFile file) {
        if (file.after() == 0) return file.file() + " (deleted)";
        return file.file() + (file.after() < file.before() ? " (back at release " : " (release ") + file.after() + ")";
    }

    private void readChange(String environment, Change change, Optional<Change> previous) {
        boolean moved = previous.map(before -> before.state() != change.state()).orElse(true);
        boolean unscheduled = previous.map(Change::dueMillis).orElse(0L) > 0 && change.dueMillis() == 0;
        if (moved && change.state() == ChangeState.REVIEW)
            addChange(EventType.APPROVAL_WAITING, environment, change, "is waiting for approval", change.message());
        else if (change.state() == ChangeState.APPROVED
                && previous.filter(before -> before.state() == ChangeState.REVIEW)
                        .isPresent())
            addChange(
                    EventType.CHANGE_APPROVED,
                    environment,
                    change,
                    "was approved by " + join(change.approvers()),
                    change.note().isEmpty() ? change.message() : change.note());
        else if (moved && change.state() == ChangeState.REJECTED)
            addChange(
                    EventType.CHANGE_REJECTED,
                    environment,
                    change,
                    ChangeFlow.wasClosed(change) ? "was closed" : "was rejected",
                    change.note());
        else if (unscheduled
                && change.state() == ChangeState.APPROVED
                && !change.note().isEmpty())
            addChange(
                    EventType.SCHEDULE_FAILED,
                    environment,
                    change,
                    "was not released as scheduled",
                    StoredReasons.withoutInstanceText(change.note()));
    }

    private void addChange(EventType type, String environment, Change change, String outcome, String message) {
        Scope scope = new Scope(
                environment,
                change.edits().stream().map(ChangeEdit::application).toList(),
                change.edits().stream()
                        .map(edit ->
                                new ReleasedFile(change.file(environment, edit).toString(), edit.base(), edit.base()))
                        .toList());
        String summary = "Change " + change.id() + " by " + change.author() + " " + outcome + ": "
                + join(change.edits().stream()
                        .map(edit -> change.file(environment, edit).toString())
                        .toList());
        Map<String, String> labels = Map.of("author", change.author(), "change", change.id());
        found.add(new Occurrence.Plain(create(type, scope, summary, labels).withMessage(message)));
    }

    /** Leaves out the instance's reason: a validator's message may quote a secret value. */
    private void readInstance(InstanceRecord instance) {
        InstanceRecord.Spec spec = instance.spec();
        instance.states().forEach((file, state) -> {
            if (state.applied()) return;
            String application = spec.environment() + "/" + spec.application();
            String summary = "Instance " + spec.id() + " of " + application + " rejected release " + state.release()
                    + " of " + file;
            Map<String, String> labels =
                    Map.of("instance", spec.id(), "file", file, "release", Long.toString(state.release()));
            Scope scope = new Scope(spec.environment(), List.of(spec.application()), List.of());
            Notification notification = create(EventType.RELEASE_REJECTED, scope, summary, labels)
                    .withMessage("For the reason, run: attune instances " + application);
            found.add(new Occurrence.Rejected(
                    notification, application + "/" + spec.cluster() + "/" + file, state.release()));
        });
    }

    /** A crash loop is one event. The cause is left out, because it may quote a secret value. */
    private void readStartFailure(StartFailure failure, Optional<StartFailure> previous) {
        if (previous.filter(before -> before.releases().equals(failure.releases())
                        && failure.timeMillis() - before.timeMillis() < CRASH_LOOP_MILLIS)
                .isPresent()) return;
        String application = failure.environment() + "/" + failure.application();
        String summary = "Instance " + failure.instance() + " of " + application + " failed to start with "
                + join(failure.releases().entrySet().stream()
                        .map(each -> each.getKey() + " (release " + each.getValue() + ")")
                        .toList());
        Scope scope = new Scope(failure.environment(), List.of(failure.application()), List.of());
        found.add(new Occurrence.Plain(
                create(EventType.START_FAILED, scope, summary, Map.of("instance", failure.instance()))
                        .withMessage("For the cause, run: attune instances " + application)));
    }

    private void addCrash(CrashReport crash) {
        Coordinate file = crash.suspect().file();
        Scope scope = new Scope(file.environment(), List.of(crash.application()), List.of());
        Map<String, String> labels = Map.of(
                "file",
                file.toString(),
                "release",
                Long.toString(crash.suspect().release()));
        found.add(new Occurrence.Plain(create(EventType.INSTANCES_DIED, scope, crash.describe(), labels)
                .withMessage(
                        crash.offersUndo()
                                ? "To undo it, run: " + crash.toUndoCommand()
                                : "Check the deployment first. For what has changed, run: attune instances "
                                        + file.environment() + "/" + crash.application())));
    }

    private void readRollout(KeyValue put, Optional<KeyValue> previous) {
        if (!(RolloutKeys.parse(put.key()).orElse(null) instanceof RolloutKeys.Address.OfRecord)) return;
        RolloutRecord rollout = RolloutRecordCodec.decodeRecord(put.value());
        if (WaitingRollout.isUnattended(rollout)
                && previous.filter(
                                before -> WaitingRollout.isUnattended(RolloutRecordCodec.decodeRecord(before.value())))
                        .isEmpty()) addWaiting(rollout);
        if (!rollout.phase().isEnd() || rollout.isCompletedWrite()) return;
        if (previous.filter(before ->
                        RolloutRecordCodec.decodeRecord(before.value()).phase().isEnd())
                .isPresent()) return;
        List<FileMove> moves = rollout.plan().files();
        Scope scope = new Scope(
                rollout.environment(),
                moves.stream().map(move -> move.file().application()).toList(),
                moves.stream()
                        .map(move -> new ReleasedFile(move.file().toString(), move.before(), move.after()))
                        .toList());
        String author = rollout.plan().author();
        String outcome = rollout.phase().name();
        String summary = "Rollout " + rollout.number() + " by " + author + " was "
                + rollout.describeOutcome() + ": "
                + join(scope.files.stream().map(ReleasedFile::file).toList());
        Map<String, String> labels =
                Map.of("author", author, "rollout", Long.toString(rollout.number()), "outcome", outcome);
        Notification notification = create(EventType.ROLLOUT_ENDED, scope, summary, labels);
        found.add(new Occurrence.RolloutEnded(
                notification.withMessage(StoredReasons.withoutInstanceText(rollout.reason())), rollout));
    }

    private void addWaiting(RolloutRecord rollout) {
        OpenProblem problem = WaitingRollout.describe(rollout, Finding.Severity.PROBLEM);
        Scope scope = new Scope(rollout.environment(), problem.scope().applications(), List.of());
        Map<String, String> labels =
                Map.of("author", rollout.plan().author(), "rollout", Long.toString(rollout.number()));
        found.add(new Occurrence.Plain(
                create(EventType.ROLLOUT_WAITING, scope, problem.finding().what(), labels)
                        .withMessage(problem.finding().next())));
    }

    private void readHarm(HarmReport report) {
        if (!report.announced()) return;
        Scope scope = new Scope(report.environment(), List.of(report.application()), List.of());
        String writes = report.suspects().stream()
                .map(each -> Long.toString(each.write()))
                .collect(Collectors.joining(","));
        found.add(new Occurrence.Plain(create(
                        EventType.HARM,
                        scope,
                        report.describe(),
                        Map.of("state", report.state().word(), "writes", writes))
                .withMessage(report.advise())));
    }

    private void addFlagFinding(FlagFinding finding) {
        Scope scope = new Scope(finding.environment(), List.of(finding.application()), List.of());
        Map<String, String> labels = Map.of("state", finding.takenBack() ? "undone" : "worse", "flag", finding.flag());
        found.add(new Occurrence.Plain(
                create(EventType.HARM, scope, finding.describe(), labels).withMessage(finding.remedy())));
    }

    private void addAlert(String environment, String application, String policy, String kind, String message) {
        String summary = "Tuning alert (" + kind + ") of policy " + policy + " in " + environment + "/" + application;
        Scope scope = new Scope(environment, List.of(application), List.of());
        Notification notification =
                create(EventType.TUNING_ALERT, scope, summary, Map.of("policy", policy, "alert", kind));
        found.add(new Occurrence.Plain(notification.withMessage(message)));
    }

    private void addEmergency(EmergencyRelease release) {
        String summary = release.author() + " started an emergency release of "
                + join(release.files().stream().map(ReleasedFile::file).toList());
        Scope scope = new Scope(release.environment(), release.applications(), release.files());
        Notification notification =
                create(EventType.EMERGENCY_RELEASE, scope, summary, Map.of("author", release.author()));
        found.add(new Occurrence.Plain(notification.withMessage(release.reason())));
    }

    private void addRelaxedRules(RelaxedRules rules) {
        String summary = rules.author() + " relaxed the rules of " + rules.environment() + ": " + join(rules.changes());
        Scope scope = new Scope(rules.environment(), List.of(), List.of());
        found.add(new Occurrence.Plain(
                create(EventType.RULES_RELAXED, scope, summary, Map.of("author", rules.author()))));
    }

    /** Every environment gets the problems of the cluster, but without details, which its administrators may not be allowed to read. */
    private void addProblem(OpenProblem problem) {
        Finding finding = problem.finding();
        Scope scope = new Scope(problem.scope().environment(), problem.scope().applications(), List.of());
        boolean ofCluster = scope.environment.isEmpty();
        String summary = ofCluster ? "The Attune cluster has a problem: " + finding.code() : finding.what();
        found.add(new Occurrence.Plain(create(EventType.PROBLEM, scope, summary, Map.of("code", finding.code()))
                .withMessage(ofCluster ? "For details, run: attune cluster doctor" : finding.next())));
    }

    private record Scope(String environment, List<String> applications, List<ReleasedFile> files) {}

    /** The ID depends only on stored data, so that each leader derives the same one. */
    private Notification create(EventType type, Scope scope, String summary, Map<String, String> labels) {
        String id = revision + "-" + Digests.sha256(Bytes.utf8(type + summary)).substring(0, 12);
        return new Notification(
                id,
                type.word(),
                scope.environment,
                now.toString(),
                summary,
                "",
                scope.applications,
                scope.files,
                labels);
    }

    private static String join(List<String> names) {
        if (names.size() <= NAMES_SHOWN) return String.join(", ", names);
        return String.join(", ", names.subList(0, NAMES_SHOWN)) + " and " + (names.size() - NAMES_SHOWN) + " more";
    }
}
