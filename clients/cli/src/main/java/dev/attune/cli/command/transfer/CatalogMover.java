package dev.attune.cli.command.transfer;

import dev.attune.api.apply.DesiredSettings;
import dev.attune.api.apply.FileProblem;
import dev.attune.api.catalog.CatalogInfo;
import dev.attune.api.catalog.CatalogRequest;
import dev.attune.api.files.FileList;
import dev.attune.api.instances.InstanceList;
import dev.attune.api.warnings.WarningCode;
import dev.attune.cli.api.ApiClient;
import dev.attune.cli.api.ApiRequest;
import dev.attune.cli.apply.ApplyPlan;
import dev.attune.cli.apply.ApplyPlanner;
import dev.attune.cli.apply.PlanResult;
import dev.attune.cli.apply.PlannedFile;
import dev.attune.cli.apply.SourceClient;
import dev.attune.cli.command.rollout.ApplyRollouts;
import dev.attune.cli.command.support.CommandContext;
import dev.attune.cli.migration.ImportedEnvironment;
import dev.attune.cli.migration.SkippedFile;
import dev.attune.config.format.Documents;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Coordinate;
import dev.attune.model.text.TextFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Renames or deletes an environment or application. Its files go through changes, so approvals, freezes and importers count. */
final class CatalogMover {
    private static final ImportedEnvironment NO_FILES = new ImportedEnvironment("", Map.of(), null, null);

    private final CommandContext context;
    private final ApiClient client;
    private final CatalogName old;
    private boolean hasNoInstances;

    CatalogMover(CommandContext context, CatalogName old) {
        this.context = context;
        // A new name is often a correction of the old one.
        this.client = context.client().accepting(List.of(WarningCode.SIMILAR_NAME.word()));
        this.old = old;
    }

    /** Returns false if a change has to be released first. */
    boolean delete(boolean withFiles, boolean force) throws IOException, InterruptedException {
        try {
            remove(old);
            return true;
        } catch (AttuneException e) {
            if (!withFiles || e.code() != ErrorCode.FAILED_PRECONDITION) throw e;
        }
        if (!force) requireNoInstances();
        SourceClient source = connect(old, "delete");
        if (!execute(source, plan(source, NO_FILES, listReleases()), "Delete " + old)) return false;
        remove(old);
        return true;
    }

    /** Returns false if a change has to be released first. A repeated call continues. */
    boolean rename(CatalogName target, boolean force) throws IOException, InterruptedException {
        CatalogInfo described = client.get(old.path(), CatalogInfo.class).body();
        if (!force) requireNoInstances();
        // Read before the contents, so that a concurrent edit fails the deletion and is not lost.
        Map<Coordinate, Long> releases = listReleases();
        ImportedEnvironment copy = relocate(ExportDownload.read(client, old.environment(), old.application()), target);
        SourceClient source = connect(target, "rename to " + target);
        Optional<CatalogInfo> existing = target.find(client);
        if (target.equals(old)
                || existing.filter(each -> each.files() > source.read().files().size())
                        .isPresent())
            throw new AttuneException(ErrorCode.ALREADY_EXISTS, target + " already exists and has files.");
        boolean isEnvironment = old.application().isEmpty();
        SourceClient oldSource = connect(old, "delete");
        Optional<ApplyPlan> deletion =
                isEnvironment ? Optional.of(plan(oldSource, NO_FILES, releases)) : Optional.empty();
        create(target, described);
        if (isEnvironment)
            for (CatalogName each : old.listApplications(client))
                create(
                        new CatalogName(target.environment(), each.application()),
                        each.find(client).orElseThrow());
        ApplyPlan plan;
        try {
            plan = plan(source, copy, isEnvironment ? Map.of() : releases);
        } catch (AttuneException | IllegalArgumentException e) {
            if (existing.isEmpty()) remove(target);
            throw e;
        }
        String message = "Rename " + old + " to " + target;
        // Before the files, so that no policy starts without its kill switch.
        client.call(ApiRequest.of(
                "POST",
                old.path()
                        .resolve("rules", "copy")
                        .query("to", isEnvironment ? target.environment() : target.application())));
        if (!execute(source, plan, message)) return false;
        new ImportedRules(source, copy).storeStricter();
        if (deletion.isPresent() && !execute(oldSource, deletion.get(), message)) return false;
        remove(old);
        return true;
    }

    private ImportedEnvironment relocate(ImportedEnvironment exported, CatalogName target) {
        if (!exported.skipped().isEmpty()) {
            SkippedFile first = exported.skipped().get(0);
            throw new AttuneException(
                    ErrorCode.FAILED_PRECONDITION,
                    first.path() + " " + first.reason() + " (expected: release or drop it first)");
        }
        Map<Coordinate, byte[]> files = new LinkedHashMap<>();
        Map<String, DesiredSettings> settings = new HashMap<>();
        exported.files().forEach((file, content) -> {
            Coordinate moved = new Coordinate(
                    target.environment(),
                    target.application().isEmpty() ? file.application() : target.application(),
                    file.cluster(),
                    file.file());
            files.put(moved, file.file().endsWith(".policy") ? relocatePolicies(content, target) : content);
            DesiredSettings own =
                    Objects.requireNonNull(exported.settings()).get(ImportedEnvironment.settingsKey(file));
            if (own != null) settings.put(ImportedEnvironment.settingsKey(moved), own);
        });
        return new ImportedEnvironment(old.environment(), files, settings, exported.rules());
    }

    /** A policy's metadata must name its own application and environment. */
    private byte[] relocatePolicies(byte[] content, CatalogName target) {
        boolean isEnvironment = old.application().isEmpty();
        String text = Documents.decode(Bytes.wrap(content));
        String renamed = text.replaceAll(
                "(?m)((?:^|[{,])[ \\t]*[\"']?" + (isEnvironment ? "namespace" : "app") + "[\"']? *: *[\"']?)"
                        + Pattern.quote(isEnvironment ? old.environment() : old.application()) + "(?![\\w.-])",
                "$1" + (isEnvironment ? target.environment() : target.application()));
        return renamed.equals(text) ? content : renamed.getBytes(StandardCharsets.UTF_8);
    }

    private Map<Coordinate, Long> listReleases() {
        Map<Coordinate, Long> releases = new LinkedHashMap<>();
        for (CatalogName application : old.listApplications(client))
            for (FileList.Entry each : client.get(application.path().resolve("files"), FileList.class)
                    .body()
                    .files())
                releases.put(
                        new Coordinate(
                                old.environment(),
                                application.application(),
                                each.location().cluster(),
                                each.location().file()),
                        each.release());
        return releases;
    }

    private static boolean hasInstances(InstanceList list) {
        return !list.instances().isEmpty()
                || (list.unreachable() != null && list.unreachable().stream().anyMatch(node -> node.instances() > 0));
    }

    private void requireNoInstances() {
        for (CatalogName each : old.listApplications(client))
            if (hasInstances(client.get(each.path().resolve("instances"), InstanceList.class)
                    .body()))
                throw new AttuneException(
                        ErrorCode.FAILED_PRECONDITION,
                        each
                                + " has instances, which would lose their configuration (expected: stop them, or use --force)");
        hasNoInstances = true;
    }

    private SourceClient connect(CatalogName where, String action) {
        return new SourceClient(
                client, where.environment(), SourceClient.nameFor((old + " " + action).replace('/', ' ')));
    }

    private ApplyPlan plan(SourceClient source, ImportedEnvironment files, Map<Coordinate, Long> deleted)
            throws IOException, InterruptedException {
        ApplyPlan plan = new ApplyPlanner(source, files, context.terminal())
                .copySecrets(true)
                .selfHeal(true)
                .delete(deleted)
                .plan(ApplyPlanner.PruneRule.NEVER, true);
        if (!plan.problems().isEmpty())
            throw new AttuneException(
                    ErrorCode.FAILED_PRECONDITION,
                    "no file was changed:" + plan.listProblems(source.environment()) + adviseOnOwnName(plan));
        return plan;
    }

    private String adviseOnOwnName(ApplyPlan plan) {
        String prefix = old.application() + "/";
        Set<String> refused = plan.problems().stream().map(FileProblem::path).collect(Collectors.toSet());
        boolean usesOldName = plan.imported().files().entrySet().stream()
                .filter(each -> refused.contains(PlannedFile.pathOf(each.getKey())))
                .anyMatch(each -> TextFile.shown(Bytes.wrap(each.getValue())).contains(prefix));
        return !old.application().isEmpty() && usesOldName
                ? "\nIn the application's own imports and references, write FILE instead of " + prefix + "FILE first."
                : "";
    }

    private boolean execute(SourceClient source, ApplyPlan plan, String message)
            throws IOException, InterruptedException {
        // Without instances, the stages and guards of a rollout policy have nothing to judge.
        boolean skipsStages = hasNoInstances
                && plan.changes().stream()
                        .anyMatch(step -> !step.rolloutPolicy().isEmpty());
        PlanResult result = (skipsStages ? ApplyRollouts.immediate() : new ApplyRollouts())
                .createExecutor(context, source, plan)
                .execute(plan, message, true);
        PlanText.describe(result, source.environment()).forEach(context.terminal()::say);
        return result.isComplete() && plan.releasing() == 0;
    }

    private void create(CatalogName name, CatalogInfo like) {
        client.call(ApiRequest.json(
                "PUT",
                name.path(),
                new CatalogRequest(
                        like.description(),
                        like.owner(),
                        name.application().isEmpty() ? Boolean.valueOf(like.strict()) : null)));
    }

    private void remove(CatalogName name) {
        client.call(ApiRequest.of("DELETE", name.path()));
    }
}
