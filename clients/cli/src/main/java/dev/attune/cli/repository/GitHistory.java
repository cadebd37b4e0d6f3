package dev.attune.cli.repository;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.eclipse.jgit.errors.MissingObjectException;
import org.eclipse.jgit.lib.Constants;
import org.eclipse.jgit.lib.ObjectId;
import org.eclipse.jgit.lib.ObjectLoader;
import org.eclipse.jgit.lib.Repository;
import org.eclipse.jgit.revwalk.RevCommit;
import org.eclipse.jgit.revwalk.RevWalk;
import org.eclipse.jgit.storage.file.FileRepositoryBuilder;
import org.eclipse.jgit.treewalk.TreeWalk;
import org.eclipse.jgit.treewalk.filter.TreeFilter;
import org.jspecify.annotations.Nullable;

/**
 * The history that leads to a commit.
 *
 * @param directory the Git directory
 * @param folder the path of the source in the repository; empty, or with a trailing slash
 * @param modified whether the files may differ from the commit, as after {@code envsubst}
 */
public record GitHistory(Path directory, GitBranch.Commit head, String folder, boolean modified) {
    private static final Pattern COAUTHOR = Pattern.compile("(?im)^Co-authored-by:(.+)$");

    /**
     * The people who wrote some edits.
     *
     * @param commits the newest commit of each author, by {@code Name <address>}
     * @param shallow whether the clone lacks commits that may have further authors
     */
    public record Authors(Map<String, String> commits, boolean shallow) {}

    /**
     * Returns who edited the files after a commit. If nobody did, or that commit is unknown, returns the authors of the last commit or
     * merge that changed them.
     *
     * @param files the ends of their paths
     */
    public Authors findAuthors(Optional<String> after, Set<String> files) throws IOException {
        try (Repository repository =
                new FileRepositoryBuilder().setGitDir(directory.toFile()).build()) {
            Search search = new Search(repository, path -> path.startsWith(folder) && endsWithAny(path, files));
            Authors found = search.run(head.id(), after);
            if (modified && !search.editedAfterBase) {
                // The job has made the difference, from inputs that may be anywhere in the repository.
                Map<String, String> commits =
                        new Search(repository, path -> true).run(head.id(), Optional.empty()).commits;
                if (after.isEmpty()) found.commits.forEach(commits::putIfAbsent);
                return new Authors(commits, found.shallow);
            }
            // The files may be behind a symbolic link, or in an archive.
            return found.commits.isEmpty() ? new Search(repository, path -> true).run(head.id(), after) : found;
        }
    }

    private static boolean endsWithAny(String path, Set<String> ends) {
        int slash = path.indexOf('/');
        return ends.contains(path) || (slash >= 0 && endsWithAny(path.substring(slash + 1), ends));
    }

    /** One search for the authors of some paths. */
    private static final class Search {
        private final Repository repository;
        private final Predicate<String> paths;
        private final Set<ObjectId> boundary;
        private final Map<String, String> authors = new LinkedHashMap<>();
        private boolean shallow;
        private boolean editedAfterBase;

        Search(Repository repository, Predicate<String> paths) throws IOException {
            this.repository = repository;
            this.paths = paths;
            this.boundary = repository.getObjectDatabase().getShallowCommits();
        }

        Authors run(String head, Optional<String> after) throws IOException {
            ObjectId newest = ObjectId.fromString(head);
            ObjectId base = after.map(ObjectId::fromString).orElse(null);
            if (base != null && repository.getObjectDatabase().has(base)) addRange(newest, base);
            else shallow = !boundary.isEmpty();
            editedAfterBase = !authors.isEmpty();
            try (RevWalk mainline = new RevWalk(repository)) {
                mainline.setFirstParent(true);
                mainline.markStart(mainline.parseCommit(newest));
                for (RevCommit each = mainline.next(); each != null && authors.isEmpty(); each = mainline.next())
                    addRange(each, each.getParentCount() == 0 ? null : each.getParent(0));
            }
            return new Authors(authors, shallow);
        }

        private void addRange(ObjectId newest, @Nullable ObjectId excluded) throws IOException {
            try (RevWalk walk = new RevWalk(repository)) {
                walk.markStart(walk.parseCommit(newest));
                if (excluded != null) walk.markUninteresting(walk.parseCommit(excluded));
                for (RevCommit each = walk.next(); each != null; each = walk.next()) {
                    boolean cut = boundary.contains(each);
                    shallow |= cut;
                    // A shallow clone hides the parents of its oldest commits, but their headers still list them.
                    if (cut ? RevCommit.parse(each.getRawBuffer()).getParentCount() < 2 : hasOwnEdit(walk, each))
                        add(GitBranch.Commit.of(each));
                }
            }
        }

        private void add(GitBranch.Commit commit) {
            authors.putIfAbsent(commit.author(), commit.id());
            COAUTHOR.matcher(commit.message())
                    .results()
                    .forEach(each -> authors.putIfAbsent(each.group(1).strip(), commit.id()));
        }

        private boolean hasOwnEdit(RevWalk walk, RevCommit commit) throws IOException {
            try (TreeWalk trees = new TreeWalk(repository)) {
                trees.setRecursive(true);
                trees.setFilter(TreeFilter.ANY_DIFF);
                trees.addTree(commit.getTree());
                for (RevCommit parent : commit.getParents())
                    trees.addTree(walk.parseCommit(parent).getTree());
                while (trees.next())
                    if (paths.test(trees.getPathString()) && (commit.getParentCount() < 2 || isEditedInMerge(trees)))
                        return true;
                return false;
            } catch (MissingObjectException e) {
                // A partial clone has no earlier contents.
                shallow = true;
                return commit.getParentCount() < 2;
            }
        }

        /** Returns whether a merge has a line that no parent has, or lacks one that all have. */
        private boolean isEditedInMerge(TreeWalk trees) throws IOException {
            Set<String> merged = readLines(trees, 0);
            Set<String> inAny = readLines(trees, 1);
            Set<String> inAll = new HashSet<>(inAny);
            for (int parent = 2; parent < trees.getTreeCount(); parent++) {
                Set<String> lines = readLines(trees, parent);
                inAny.addAll(lines);
                inAll.retainAll(lines);
            }
            return !inAny.containsAll(merged) || !merged.containsAll(inAll);
        }

        private Set<String> readLines(TreeWalk trees, int tree) throws IOException {
            if (trees.getFileMode(tree).getObjectType() != Constants.OBJ_BLOB) return new HashSet<>();
            ObjectLoader blob = repository.open(trees.getObjectId(tree));
            String text = blob.isLarge()
                    ? trees.getObjectId(tree).name()
                    : new String(blob.getCachedBytes(), StandardCharsets.ISO_8859_1);
            return text.lines().collect(Collectors.toCollection(HashSet::new));
        }
    }
}
