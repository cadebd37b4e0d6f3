package dev.attune.cli.apply;

import dev.attune.api.apply.AppliedCommit;
import dev.attune.api.apply.DriftRequest;
import dev.attune.api.apply.DriftResponse;
import dev.attune.api.apply.DriftState;
import dev.attune.api.apply.DryRunRequest;
import dev.attune.api.apply.DryRunResponse;
import dev.attune.api.apply.FileSource;
import dev.attune.api.apply.SourceChange;
import dev.attune.api.apply.SourceChangeRequest;
import dev.attune.api.apply.SourceState;
import dev.attune.api.apply.SourceStatusRequest;
import dev.attune.api.apply.SourceStopRequest;
import dev.attune.api.apply.SourceStopResponse;
import dev.attune.api.apply.SourceUpdate;
import dev.attune.api.apply.VoteResponse;
import dev.attune.api.apply.WithdrawnChanges;
import dev.attune.api.changes.ChangeInfo;
import dev.attune.api.changes.ChangeList;
import dev.attune.api.files.EnvironmentList;
import dev.attune.cli.api.ApiClient;
import dev.attune.cli.api.ApiPath;
import dev.attune.cli.api.ApiRequest;
import dev.attune.cli.api.DryRunVotes;
import dev.attune.config.change.CommitAuthors;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.ErrorCode;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.Digests;
import dev.attune.model.config.Names;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The routes of one source. */
public final class SourceClient {
    private static final int CHANGES_PER_PAGE = 20;
    private static final int PAGES_MAX = 25;
    private static final Pattern NAME_SUFFIX = Pattern.compile("-[0-9a-f]{8}$");

    private final ApiClient client;
    private final String environment;
    private final String name;
    private final ApiPath path;
    private boolean intended;

    public SourceClient(ApiClient client, String environment, String name) {
        this.client = client;
        this.environment = Names.require("environment", environment);
        this.name = Names.require("--source", name);
        this.path = ApiPath.environment(environment).resolve("sources", name);
    }

    /** Returns a source name that is readable and unique for a location. */
    public static String nameFor(String location) {
        String last = location.substring(location.lastIndexOf('/') + 1)
                .replaceAll("[^A-Za-z0-9_]+", "-")
                .replaceAll("^-|-$", "");
        return (last.isEmpty() ? "source" : last.substring(0, Math.min(last.length(), 40))) + "-"
                + Digests.sha256(Bytes.utf8(location)).substring(0, 8);
    }

    /** Says in the following requests that the effect of the files is intended. */
    public void declareIntent() {
        intended = true;
    }

    /** Returns the path of a step that checks the files. */
    private ApiPath resolveStep(String step) {
        return path.resolve(step).flag("intended", intended);
    }

    public ApiClient client() {
        return client;
    }

    public String environment() {
        return environment;
    }

    public String name() {
        return name;
    }

    public SourceState read() {
        try {
            return client.call(ApiRequest.get(path), SourceState.class).body();
        } catch (AttuneException e) {
            if (e.code() != ErrorCode.NOT_FOUND) throw e;
            throw new AttuneException(e.code(), "The token may not read environment " + environment + ".", e);
        }
    }

    /** Returns the other environment after which this source's location is named, unless another source has the same name. */
    Optional<String> findNamesake(String otherSource) {
        String folder = NAME_SUFFIX.matcher(name).replaceFirst("");
        if (folder.equals(name)
                || folder.equals(environment)
                || folder.equals(NAME_SUFFIX.matcher(otherSource).replaceFirst(""))) return Optional.empty();
        List<String> all =
                client.get(ApiPath.of("envs"), EnvironmentList.class).body().environments();
        return Optional.of(folder).filter(all::contains);
    }

    FileSource readProtection(Coordinate file) {
        return client.get(ApiPath.file(file).resolve("source"), FileSource.class)
                .body();
    }

    DriftResponse compare(DriftRequest request) {
        return client.call(ApiRequest.json("POST", resolveStep("compare"), request), DriftResponse.class)
                .body();
    }

    public DryRunResponse dryRun(DryRunRequest request) {
        return client.call(ApiRequest.json("POST", resolveStep("dry-run"), request), DryRunResponse.class)
                .body();
    }

    /** Asks the running instances about the files of a plan. */
    public VoteResponse vote(ApplyPlan plan) {
        String from = plan.imported().from();
        DryRunRequest request = new DryRunRequest(
                from.isEmpty() ? null : from,
                false,
                plan.changes().stream()
                        .map(change -> change.files().stream()
                                .map(PlannedFile::desired)
                                .toList())
                        .toList());
        VoteResponse vote = DryRunVotes.request(client, ApiRequest.json("POST", resolveStep("vote"), request));
        boolean onlySettings =
                plan.files().stream().allMatch(each -> each.drift().kind() == DriftState.SAME);
        return onlySettings && vote.outcome().equals(VoteResponse.UNCHECKED)
                ? new VoteResponse(
                        vote.outcome(),
                        "not checked: no file's content changes",
                        vote.forecast(),
                        vote.codedWarnings(),
                        vote.checks(),
                        vote.noCanary(),
                        vote.conditions(),
                        vote.guards(),
                        null)
                : vote;
    }

    SourceChange submit(SourceChangeRequest request) {
        SourceChange change = client.call(ApiRequest.json("POST", resolveStep("changes"), request), SourceChange.class)
                .body();
        // The client has waited for a delivery that outlasted the request.
        return request.release()
                        && change.state().equals("RELEASING")
                        && client.delivery().isPresent()
                ? readChange(change.id())
                : change;
    }

    /**
     * Returns the Git commit of the latest released change that has one and edits one of these paths.
     *
     * @param gaps gets a sentence if the search gives up
     */
    public Optional<String> findReleasedCommit(Set<String> paths, Consumer<String> gaps) {
        ApiPath first = ApiPath.environment(environment)
                .resolve("changes")
                .query("state", "RELEASED")
                .query("limit", CHANGES_PER_PAGE);
        ApiPath next = first;
        for (int pages = 0; pages < PAGES_MAX; pages++) {
            ChangeList page = client.get(next, ChangeList.class).body();
            Optional<String> commit = page.changes().stream()
                    .filter(change -> change.edits().stream()
                            .anyMatch(edit ->
                                    paths.contains(edit.application() + "/" + edit.cluster() + "/" + edit.file())))
                    .flatMap(change -> CommitAuthors.findApplied(change.message()).stream())
                    .findFirst();
            if (commit.isPresent() || page.before() == null) return commit;
            next = first.query("before", page.before());
        }
        gaps.accept("None of the last " + PAGES_MAX * CHANGES_PER_PAGE
                + " changes names a commit of these files, so authors may be missing.");
        return Optional.empty();
    }

    /** Returns the current state of a change. */
    public SourceChange readChange(String id) {
        ChangeInfo change = client.get(ApiPath.environment(environment).resolve("changes", id), ChangeInfo.class)
                .body();
        return new SourceChange(change.id(), change.state(), Objects.requireNonNullElse(change.note(), ""), false);
    }

    /** Stops a rollout of this source, and returns whether it has ended after a few seconds. */
    boolean stop(long rollout) {
        return client.call(
                        ApiRequest.json("POST", path.resolve("stop"), new SourceStopRequest(rollout)),
                        SourceStopResponse.class)
                .body()
                .ended();
    }

    /** @param commit null if there is nothing to record */
    void recordCommit(@Nullable AppliedCommit commit) {
        if (commit == null) return;
        client.call(ApiRequest.json("POST", path.resolve("commit"), commit), AppliedCommit.class);
    }

    /** Reports the result of a round, and returns whether it was stored. */
    public boolean tryReportStatus(SourceStatusRequest status) {
        try {
            client.call(ApiRequest.json("POST", path.resolve("status"), status));
            return true;
        } catch (AttuneException e) {
            return false;
        }
    }

    WithdrawnChanges update(SourceUpdate update) {
        return client.call(ApiRequest.json("POST", path, update), WithdrawnChanges.class)
                .body();
    }
}
