package dev.attune.signals.template;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Extracts templates from an application's log lines as they arrive (Drain: He, Zhu, Zheng, Lyu, ICWS 2017). A tree of
 * fixed depth, keyed by the number of tokens and the first tokens, selects a few candidates. The line is added to the
 * most similar one. Lines are masked first, and raw lines are never stored.
 *
 * <p>Holds at most {@link #TEMPLATES_MAX} templates, and evicts the least recently seen. Not thread-safe.
 */
public final class LogTemplates {
    /** The maximum number of templates per application. */
    public static final int TEMPLATES_MAX = 1_024;

    private static final int DEPTH = 4;
    private static final int CHILDREN_MAX = 100;
    private static final double SIMILARITY = 0.4;

    private final String application;
    private final int templatesMax;
    private long bytes;
    private final Map<Integer, Branch> byLength = new TreeMap<>();
    // Least recently seen first.
    private final Map<String, Leaf> byId = new LinkedHashMap<>(16, 0.75f, true);

    public LogTemplates(String application) {
        this(application, TEMPLATES_MAX);
    }

    LogTemplates(String application, int templatesMax) {
        this.application = application;
        this.templatesMax = templatesMax;
    }

    /** An inner node of the tree, or one that holds templates. */
    private static final class Branch {
        final Map<String, Branch> children = new TreeMap<>();
        final List<Leaf> leaves = new ArrayList<>();
        final @Nullable Branch parent;

        Branch(@Nullable Branch parent) {
            this.parent = parent;
        }
    }

    private static final class Leaf {
        final Branch branch;
        LogTemplate template;

        Leaf(Branch branch, LogTemplate template) {
            this.branch = branch;
            this.template = template;
        }
    }

    /** Adds a line to its template, and returns the template. */
    public LogTemplate add(String line, long nowMillis) {
        String trace = StackTrace.fingerprint(line);
        List<String> tokens = trace.isEmpty() ? LogMasker.tokens(line) : List.of(trace.split(" ", -1));
        Branch branch = branch(tokens);
        Leaf leaf = trace.isEmpty() ? mostSimilar(branch, tokens) : same(branch, tokens);
        if (leaf == null) return create(branch, tokens, nowMillis);
        bytes -= leaf.template.estimateBytes();
        leaf.template = leaf.template.with(tokens);
        bytes += leaf.template.estimateBytes();
        // Marks it as the most recently seen.
        byId.put(leaf.template.id(), leaf);
        return leaf.template;
    }

    /** Returns the template with this id; null if it is unknown or was evicted. */
    public @Nullable LogTemplate find(String id) {
        for (Leaf leaf : byId.values()) if (leaf.template.id().equals(id)) return leaf.template;
        return null;
    }

    /** Returns the ids of the templates that contain a text, in any letter case. The text is masked like a line. */
    public Set<String> findContaining(String text) {
        String wanted = String.join(" ", LogMasker.tokens(text)).toLowerCase(Locale.ROOT);
        return all().stream()
                .filter(each -> each.text().toLowerCase(Locale.ROOT).contains(wanted))
                .map(LogTemplate::id)
                .collect(Collectors.toSet());
    }

    /** Returns all templates, the least recently seen first. */
    public List<LogTemplate> all() {
        return byId.values().stream().map(leaf -> leaf.template).toList();
    }

    private Branch branch(List<String> tokens) {
        Branch at = byLength.computeIfAbsent(tokens.size(), size -> new Branch(null));
        // The root and the length are two levels.
        for (int i = 0; i < Math.min(DEPTH - 2, tokens.size()); i++) {
            String word = tokens.get(i);
            boolean general = LogMasker.isMask(word) || word.chars().anyMatch(Character::isDigit);
            String key = general ? LogTemplate.ANY : word;
            Branch next = at.children.get(key);
            if (next == null) {
                if (at.children.size() >= CHILDREN_MAX - 1) key = LogTemplate.ANY;
                Branch parent = at;
                next = at.children.computeIfAbsent(key, each -> new Branch(parent));
            }
            at = next;
        }
        return at;
    }

    private static @Nullable Leaf mostSimilar(Branch branch, List<String> tokens) {
        Leaf best = null;
        double similarity = SIMILARITY;
        for (Leaf leaf : branch.leaves) {
            double each = leaf.template.similarity(tokens);
            boolean better = each > similarity
                    || each == similarity
                            && (best == null || leaf.template.countWildcards() > best.template.countWildcards());
            if (!better) continue;
            best = leaf;
            similarity = each;
        }
        return best;
    }

    /** Stack traces share a template only if their fingerprints are equal. */
    private static @Nullable Leaf same(Branch branch, List<String> tokens) {
        for (Leaf leaf : branch.leaves) if (leaf.template.tokens().equals(tokens)) return leaf;
        return null;
    }

    private LogTemplate create(Branch branch, List<String> tokens, long nowMillis) {

        String text = String.join(" ", tokens);
        LogTemplate template = new LogTemplate(id(text), tokens, nowMillis, 1, List.of(text));
        Leaf leaf = new Leaf(branch, template);
        branch.leaves.add(leaf);
        bytes += template.estimateBytes();
        Leaf replaced = byId.put(template.id(), leaf);
        if (replaced != null) detach(replaced);
        if (byId.size() > templatesMax)
            detach(Objects.requireNonNull(byId.remove(byId.keySet().iterator().next())));
        return template;
    }

    /** Removes a template with the branches that lead to no other, so that the tree stays as small as its templates. */
    private void detach(Leaf leaf) {
        bytes -= leaf.template.estimateBytes();
        leaf.branch.leaves.remove(leaf);
        for (Branch at = leaf.branch; at != null && at.leaves.isEmpty() && at.children.isEmpty(); at = at.parent)
            (at.parent == null ? byLength.values() : at.parent.children.values()).remove(at);
    }

    private String id(String text) {
        try {
            MessageDigest digest = MessageDigest.getInstance("SHA-256");
            byte[] hash = digest.digest((application + "\n" + text).getBytes(StandardCharsets.UTF_8));
            return HexFormat.of().formatHex(hash, 0, 8);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("SHA-256 is part of every JDK", e);
        }
    }

    /** Returns the approximate memory of the templates. */
    public long bytes() {
        return bytes;
    }
}
