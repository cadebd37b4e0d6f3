package dev.attune.cli.repository;

import dev.attune.model.config.FreeText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.eclipse.jgit.api.Git;
import org.eclipse.jgit.api.errors.GitAPIException;
import org.eclipse.jgit.dircache.DirCache;
import org.eclipse.jgit.dircache.DirCacheBuilder;
import org.eclipse.jgit.dircache.DirCacheEntry;
import org.eclipse.jgit.lib.CommitBuilder;
import org.eclipse.jgit.lib.Constants;
import org.eclipse.jgit.lib.FileMode;
import org.eclipse.jgit.lib.ObjectId;
import org.eclipse.jgit.lib.ObjectInserter;
import org.eclipse.jgit.lib.PersonIdent;
import org.eclipse.jgit.lib.Ref;
import org.eclipse.jgit.lib.RefUpdate;
import org.eclipse.jgit.lib.Repository;
import org.eclipse.jgit.revwalk.RevCommit;
import org.eclipse.jgit.revwalk.RevWalk;
import org.eclipse.jgit.storage.file.FileRepositoryBuilder;
import org.eclipse.jgit.transport.PushResult;
import org.eclipse.jgit.transport.RefSpec;
import org.eclipse.jgit.transport.RemoteRefUpdate;
import org.eclipse.jgit.transport.TagOpt;
import org.eclipse.jgit.util.RawParseUtils;
import org.jspecify.annotations.Nullable;

/** One branch of a remote repository, with a bare clone as a cache. Not thread-safe. */
public final class GitBranch implements AutoCloseable {
    private static final String MADE = "refs/made";
    private static final int TIMEOUT_SECONDS = 60;

    private final Git git;
    private final Repository clone;
    private final GitRemote remote;
    private final String branch;

    private GitBranch(Repository clone, GitRemote remote, String branch) {
        this.git = new Git(clone);
        this.clone = clone;
        this.remote = remote;
        this.branch = branch;
    }

    /** Opens the clone in a folder, and creates it if necessary. */
    public static GitBranch open(Path folder, GitRemote remote, String branch) throws IOException {
        Repository clone =
                new FileRepositoryBuilder().setGitDir(folder.toFile()).setBare().build();
        if (!Files.exists(folder.resolve(Constants.HEAD))) clone.create(true);
        return new GitBranch(clone, remote, branch);
    }

    private String head() {
        return Constants.R_HEADS + branch;
    }

    /** A commit of the branch. */
    public record Commit(String id, String author, String message) {
        private static final int LENGTH_MAX = 500;

        static Commit of(RevCommit commit) {
            PersonIdent author = commit.getAuthorIdent();
            String address = author.getEmailAddress();
            return new Commit(
                    commit.getName(),
                    author.getName() + (address.isEmpty() ? "" : " <" + address + ">"),
                    FreeText.redact(commit.getFullMessage().strip()));
        }

        public String subject() {
            return truncate(message.lines().findFirst().orElse(""));
        }

        private static String truncate(String text) {
            return text.substring(0, Math.min(text.length(), LENGTH_MAX));
        }
    }

    /** Fetches the branch and returns its newest commit; empty if the repository has no such branch. */
    public Optional<Commit> fetch() throws IOException {
        try {
            Ref newest = git.lsRemote()
                    .setRemote(remote.address())
                    .setHeads(true)
                    .setTransportConfigCallback(transport -> remote.configure(transport, clone))
                    .setTimeout(TIMEOUT_SECONDS)
                    .callAsMap()
                    .get(head());
            if (newest == null) return Optional.empty();
            if (!Objects.equals(newest.getObjectId(), clone.resolve(head())))
                git.fetch()
                        .setRemote(remote.address())
                        .setRefSpecs(new RefSpec("+" + head() + ":" + head()))
                        .setTagOpt(TagOpt.NO_TAGS)
                        .setTransportConfigCallback(transport -> remote.configure(transport, clone))
                        .setTimeout(TIMEOUT_SECONDS)
                        .call();
        } catch (GitAPIException e) {
            throw remote.explain("branch " + branch + " cannot be fetched", e);
        }
        return Optional.of(describe(clone.resolve(head())));
    }

    private Commit describe(ObjectId id) throws IOException {
        return Commit.of(clone.parseCommit(id));
    }

    /** Returns the history of a folder, which is empty or ends with a slash. */
    public GitHistory history(Commit commit, String folder) {
        return new GitHistory(clone.getDirectory().toPath(), commit, folder, false);
    }

    /** Returns the files of a commit. */
    public GitTree tree(Commit commit) throws IOException {
        return new GitTree(clone, ObjectId.fromString(commit.id()));
    }

    private void update(String reference, ObjectId to) throws IOException {
        RefUpdate update = clone.updateRef(reference);
        update.setNewObjectId(to);
        update.forceUpdate();
    }

    /**
     * Commits and pushes these files. All other files stay as they are.
     *
     * @param parent null to create the branch
     * @param author as in {@code Name <address>}
     * @return the commit; empty if nothing differs
     */
    public Optional<Commit> commit(
            @Nullable Commit parent, Map<String, byte[]> files, Set<String> removed, String author, String message)
            throws IOException {
        PersonIdent parsed = RawParseUtils.parsePersonIdent(author);
        if (parsed == null) throw new IllegalArgumentException("--author: " + author + " (expected: Name <address>)");
        RevCommit before = parent == null ? null : clone.parseCommit(ObjectId.fromString(parent.id()));
        ObjectId made;
        try (ObjectInserter inserter = clone.newObjectInserter();
                RevWalk walk = new RevWalk(clone)) {
            DirCache cache =
                    before == null ? DirCache.newInCore() : DirCache.read(walk.getObjectReader(), before.getTree());
            ObjectId tree = writeTree(cache, files, removed, inserter);
            if (before != null && before.getTree().equals(tree)) return Optional.empty();
            CommitBuilder commit = new CommitBuilder();
            commit.setTreeId(tree);
            if (before != null) commit.setParentId(before);
            PersonIdent person = new PersonIdent(parsed.getName(), parsed.getEmailAddress());
            commit.setAuthor(person);
            commit.setCommitter(person);
            commit.setMessage(message);
            made = inserter.insert(commit);
            inserter.flush();
        }
        update(MADE, made);
        push();
        return Optional.of(describe(made));
    }

    private static ObjectId writeTree(
            DirCache cache, Map<String, byte[]> files, Set<String> removed, ObjectInserter inserter)
            throws IOException {
        DirCacheBuilder builder = cache.builder();
        for (int i = 0; i < cache.getEntryCount(); i++) {
            String path = cache.getEntry(i).getPathString();
            if (!files.containsKey(path) && !removed.contains(path)) builder.add(cache.getEntry(i));
        }
        for (Map.Entry<String, byte[]> each : files.entrySet()) {
            DirCacheEntry entry = new DirCacheEntry(each.getKey());
            entry.setFileMode(FileMode.REGULAR_FILE);
            entry.setObjectId(inserter.insert(Constants.OBJ_BLOB, each.getValue()));
            builder.add(entry);
        }
        builder.finish();
        return cache.writeTree(inserter);
    }

    private void push() throws IOException {
        try {
            for (PushResult result : git.push()
                    .setRemote(remote.address())
                    .setTransportConfigCallback(transport -> remote.configure(transport, clone))
                    .setRefSpecs(new RefSpec(MADE + ":" + head()))
                    .setTimeout(TIMEOUT_SECONDS)
                    .call())
                for (RemoteRefUpdate each : result.getRemoteUpdates())
                    if (each.getStatus() != RemoteRefUpdate.Status.OK)
                        throw new IOException("the push to branch " + branch + " was rejected: " + each.getStatus());
        } catch (GitAPIException e) {
            throw remote.explain("branch " + branch + " cannot be written", e);
        }
    }

    @Override
    public void close() {
        git.close();
        clone.close();
    }
}
