package dev.attune.cli.repository;

import dev.attune.api.apply.AppliedCommit;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.eclipse.jgit.api.Git;
import org.eclipse.jgit.api.errors.GitAPIException;
import org.eclipse.jgit.errors.MissingObjectException;
import org.eclipse.jgit.lib.Constants;
import org.eclipse.jgit.lib.ObjectId;
import org.eclipse.jgit.lib.Ref;
import org.eclipse.jgit.lib.Repository;
import org.eclipse.jgit.revwalk.RevCommit;
import org.eclipse.jgit.revwalk.RevWalk;
import org.eclipse.jgit.storage.file.FileRepositoryBuilder;
import org.jspecify.annotations.Nullable;

/** Relates a checked-out commit to the one that its source has applied last. */
public final class CommitAncestry implements AutoCloseable {
    private static final int TIMEOUT_SECONDS = 30;

    private final Repository repository;
    private final ObjectId head;

    public CommitAncestry(GitHistory history) throws IOException {
        this.repository = new FileRepositoryBuilder()
                .setGitDir(history.directory().toFile())
                .build();
        this.head = ObjectId.fromString(history.head().id());
    }

    /** Returns the record of the commit. That of the last one, if any, supplies the ancestors that a shallow clone lacks. */
    public AppliedCommit describe(@Nullable AppliedCommit last) throws IOException {
        Set<String> ancestors = new LinkedHashSet<>();
        try (RevWalk walk = new RevWalk(repository)) {
            walk.markStart(walk.parseCommit(head));
            for (RevCommit each = walk.next();
                    each != null && ancestors.size() < AppliedCommit.ANCESTORS_MAX;
                    each = walk.next())
                // The header lists the parents even where a shallow clone ends.
                for (RevCommit parent : RevCommit.parse(each.getRawBuffer()).getParents())
                    ancestors.add(parent.getName());
        }
        if (last != null && ancestors.contains(last.id())) ancestors.addAll(last.ancestors());
        return new AppliedCommit(
                head.getName(),
                findBranch(),
                ancestors.stream().limit(AppliedCommit.ANCESTORS_MAX).toList());
    }

    private String findBranch() throws IOException {
        String name = Objects.requireNonNullElse(repository.getFullBranch(), "");
        return !repository.isBare() && name.startsWith(Constants.R_HEADS) ? name : "";
    }

    /** Returns whether another commit may be in the part of the history that a shallow clone lacks. */
    public boolean mayHide(AppliedCommit other) throws IOException {
        try (RevWalk walk = new RevWalk(repository)) {
            for (ObjectId end : repository.getObjectDatabase().getShallowCommits())
                for (RevCommit parent :
                        RevCommit.parse(walk.parseCommit(end).getRawBuffer()).getParents())
                    if (!other.ancestors().contains(parent.getName())) return true;
            return false;
        } catch (MissingObjectException e) {
            return true;
        }
    }

    /** Returns whether the commit is known to be an ancestor of another one. */
    public boolean precedes(AppliedCommit other) throws IOException {
        if (other.ancestors().contains(head.getName())) return true;
        ObjectId id = ObjectId.fromString(other.id());
        if (id.equals(head) || !repository.getObjectDatabase().has(id)) return false;
        try (RevWalk walk = new RevWalk(repository)) {
            return walk.isMergedInto(walk.parseCommit(head), walk.parseCommit(id));
        }
    }

    /** Returns whether another commit is known to be an ancestor of this one. */
    public boolean follows(AppliedCommit other) throws IOException {
        if (describe(null).ancestors().contains(other.id())) return true;
        ObjectId id = ObjectId.fromString(other.id());
        if (!repository.getObjectDatabase().has(id)) return false;
        try (RevWalk walk = new RevWalk(repository)) {
            return walk.isMergedInto(walk.parseCommit(id), walk.parseCommit(head));
        } catch (MissingObjectException e) {
            return false;
        }
    }

    /**
     * Returns the commit that a branch ends with. This asks the origin, because a CI job moves the branches of its clone to the commit that it
     * runs for. Returns nothing if the origin does not respond.
     *
     * @param branch empty for the origin's default branch
     */
    public Optional<String> findNewestOf(String branch, Map<String, String> environment) throws IOException {
        // The clone of a URL has just fetched its branch.
        if (repository.isBare()) return Optional.of(head.getName());
        String origin = repository.getConfig().getString("remote", "origin", "url");
        if (origin == null) {
            String local = branch.isEmpty() ? findBranch() : branch;
            return Repository.isValidRefName(local) ? findCommit(repository.exactRef(local)) : Optional.empty();
        }
        try {
            GitRemote remote = new GitRemote(
                    origin, Path.of(environment.getOrDefault("HOME", System.getProperty("user.home"))), environment);
            return findCommit(Git.wrap(repository)
                    .lsRemote()
                    .setTransportConfigCallback(transport -> remote.configure(transport, repository))
                    .setTimeout(TIMEOUT_SECONDS)
                    .callAsMap()
                    .get(branch.isEmpty() ? Constants.HEAD : branch));
        } catch (GitAPIException | RuntimeException e) {
            return Optional.empty();
        }
    }

    private static Optional<String> findCommit(@Nullable Ref branch) {
        return Optional.ofNullable(branch).map(Ref::getObjectId).map(ObjectId::getName);
    }

    @Override
    public void close() {
        repository.close();
    }
}
