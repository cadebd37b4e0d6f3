package dev.attune.services.base.audit;

import dev.attune.access.Permission;
import dev.attune.access.Principal;
import dev.attune.api.warnings.WarningCode;
import dev.attune.config.audit.AuditLink;
import dev.attune.config.audit.AuditRecord;
import dev.attune.config.audit.AuditSettings;
import dev.attune.config.audit.ChainPage;
import dev.attune.config.audit.RollbackRecord;
import dev.attune.config.audit.WriteRecord;
import dev.attune.config.audit.WriteResult;
import dev.attune.config.settings.FileSettings;
import dev.attune.http.RequestWarnings;
import dev.attune.model.kv.Compare;
import dev.attune.model.kv.KeyValue;
import dev.attune.model.kv.Operation;
import dev.attune.services.base.keyspace.EditedValue;
import dev.attune.services.base.keyspace.KeyspaceClient;
import dev.attune.services.base.keyspace.ReadLevel;
import dev.attune.services.base.keyspace.StoreView;
import dev.attune.services.base.keyspace.Transactions;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The hash chain of audit records. The leader appends pending records in revision order. Appending them in the audited
 * transactions would serialize all writes of the cluster.
 */
public final class AuditTrail {

    private static final int PAGE = 500;
    // The maximum number of links that are scanned for one page.
    private static final int SCANNED_MAX = 20_000;
    // One operation per record and four more must stay within the store's limit of 128.
    private static final int REMOVED_AT_ONCE = 120;

    private static final Pattern NAME = Pattern.compile("(?!.*\\.\\.)\\w[\\w.:-]{0,127}");

    private final KeyspaceClient reads;
    private final Audit audit;
    private final AuditIndex index;

    /** Creates a trail with an index of its own. */
    public AuditTrail(KeyspaceClient reads, Audit audit) {
        this(reads, audit, new AuditIndex((view, link) -> Set.of()));
    }

    public AuditTrail(KeyspaceClient reads, Audit audit, AuditIndex index) {
        this.reads = reads;
        this.audit = audit;
        this.index = index;
    }

    /** Returns the settings for optional audit records and for retention. */
    public AuditSettings settings(Principal caller) {
        caller.require(Permission.ADMIN);
        return settings();
    }

    private AuditSettings settings() {
        return reads.one(AuditSettings.key(), ReadLevel.LINEARIZABLE)
                .map(each -> AuditSettings.decode(each.value()))
                .orElse(AuditSettings.DEFAULT);
    }

    /** Replaces the audit settings, and returns the new ones. */
    public AuditSettings update(Principal caller, UnaryOperator<AuditSettings> edit) {
        caller.require(Permission.ADMIN);
        return new Transactions(reads).run(view -> {
            var stored = EditedValue.read(view, AuditSettings.key(), AuditSettings::decode, AuditSettings.DEFAULT);
            AuditSettings next = edit.apply(stored.get());
            String detail = SettingsDiff.describe(stored.get(), next);
            stored.commit(
                    Operation.Put.of(AuditSettings.key(), next.encode()),
                    audit.record(caller.name(), "audit.settings", "keys", detail));
            return next;
        });
    }

    /**
     * Appends all pending records to the chain. Several members may call this at once, because each append is
     * conditional on the chain's head.
     */
    public void seal() {
        new ChainAppender(reads).appendPending();
    }

    private List<StoredLink> readLinks(long from, long to) {
        return new Transactions(reads).read(ReadLevel.LINEARIZABLE, view -> StoredLink.read(view, from, to));
    }

    private Optional<KeyValue> head() {
        return reads.one(AuditLink.Head.key(), ReadLevel.LINEARIZABLE);
    }

    private Optional<KeyValue> removed() {
        return reads.one(AuditLink.Head.removedKey(), ReadLevel.LINEARIZABLE);
    }

    /**
     * Deletes the oldest links beyond the retention limit. Several members may call this at once, as with
     * {@link #seal}.
     */
    public void trim() {
        boolean more = true;
        while (more) more = trimOnce(settings(), AuditLink.Head.read(head()), removed());
    }

    /** Returns whether it removed links. */
    private boolean trimOnce(AuditSettings settings, AuditLink.Head head, Optional<KeyValue> removedKey) {
        if (settings.keepRecords() == 0) return false;
        long from = AuditLink.Head.read(removedKey).number() + 1;
        long last = Math.min(head.number() - settings.keepRecords(), from + REMOVED_AT_ONCE - 1);
        if (last < from) return false;
        List<StoredLink> found = readLinks(from, last + 1);
        // A corrupt chain is left unchanged for investigation.
        if (found.size() != last - from + 1) return false;
        AuditLink link = found.get(found.size() - 1).decode();
        Compare same = Compare.modRevisionIs(
                AuditLink.Head.removedKey(),
                removedKey.map(KeyValue::modRevision).orElse(0L));
        List<Operation> writes = new ArrayList<>(List.of(
                new Operation.Delete(ChainPage.before(last + 1), false),
                new Operation.Delete(WriteResult.before(link.revision()), false),
                new Operation.Delete(BakeRecord.before(link.revision()), false),
                new Operation.Delete(RollbackRecord.between(0, link.record().timeMillis() + 1), false),
                Operation.Put.of(AuditLink.Head.removedKey(), new AuditLink.Head(last, link.hash()).encode())));
        for (StoredLink each : found)
            writes.add(Operation.Delete.of(each.stored().key()));
        return reads.run(new Operation.Txn(List.of(same), writes, List.of())).succeeded();
    }

    /**
     * A filter for audit records.
     *
     * @param who a case-insensitive substring of the actor's name; empty for any
     * @param action case-insensitive substrings, separated by commas, of which the action must have one; empty for any
     * @param target a case-insensitive substring of the target, with or without the overlays of its files; empty for any
     * @param words case-insensitive substrings, all of which must be in the target, the detail, the refused keys or the releases, as in {@code r2}.
     *     Within a word, {@code |} separates alternatives
     * @param fromMillis the start time, inclusive, in epoch milliseconds
     * @param toMillis the end time, exclusive
     */
    public record Criteria(
            String who, String action, String target, List<String> words, long fromMillis, long toMillis) {
        /** Matches all records. */
        public static final Criteria ALL = new Criteria("", "", 0, Long.MAX_VALUE);

        private static final Pattern OVERLAY = Pattern.compile("((?:^|, )[^/ ]++/[^/ ]++/)[^/ ]++/");

        public Criteria {
            words = List.copyOf(words);
        }

        public Criteria(String who, String target, long fromMillis, long toMillis) {
            this(who, "", target, List.of(), fromMillis, toMillis);
        }

        /** Splits a search text. The console shows the parts of an address with spaces around the slashes. */
        public static List<String> splitWords(String text) {
            return Stream.of(text.replace(" / ", "/").split("\\s"))
                    .filter(each -> !each.isEmpty())
                    .toList();
        }

        private boolean matches(AuditRecord each) {
            return covers(each.timeMillis())
                    && contains(each.who(), who)
                    && matchesAction(each.action())
                    && matchesTarget(each, target)
                    && words.stream()
                            .allMatch(word ->
                                    Stream.of(word.split("(?<=.)\\|(?=[^|])")).anyMatch(one -> matchesWord(each, one)));
        }

        private boolean covers(long millis) {
            return millis >= fromMillis && millis < toMillis;
        }

        /** The command line shows the actions on canary rules under other names. */
        private boolean matchesAction(String stored) {
            String shown = switch (stored) {
                case "gray.publish", "gray.change" -> "canary.set";
                case "gray.promote" -> "canary.release";
                case "gray.drop" -> "canary.drop";
                default -> stored;
            };
            return Stream.of(action.split(",")).anyMatch(each -> contains(stored, each) || contains(shown, each));
        }

        private static boolean matchesWord(AuditRecord each, String word) {
            return matchesTarget(each, word)
                    || contains(each.detail(), word)
                    || contains(each.target().replace(" release ", " r"), word)
                    || listEdits(each).stream()
                            .anyMatch(edit -> word.equals("r" + edit.after())
                                    || (edit.keys() != null && contains(String.join(" ", edit.keys()), word)));
        }

        private static List<WriteRecord.Edit> listEdits(AuditRecord each) {
            WriteRecord write = each.write();
            return write == null || write.files() == null ? List.of() : write.files();
        }

        private static boolean matchesTarget(AuditRecord each, String target) {
            String named = each.target();
            // A tuning step that a person approves or undoes has the policy as its target.
            if (each.action().startsWith("tune."))
                for (WriteRecord.Edit edit : listEdits(each)) named += ", " + edit.file();
            return contains(named, target)
                    || (!each.action().startsWith("key.")
                            && contains(OVERLAY.matcher(named).replaceAll("$1"), target));
        }

        private static boolean contains(String text, String wanted) {
            return text.toLowerCase(Locale.ROOT).contains(wanted.toLowerCase(Locale.ROOT));
        }
    }

    /**
     * A page of links, newest first.
     *
     * @param before the cursor for the next page; 0 on the last page
     * @param retainedSinceMillis on the last page, the time of the oldest link if retention has removed a part of the period; otherwise 0
     */
    public record Page(List<AuditLink> links, long before, long retainedSinceMillis) {}

    /**
     * Returns the matching links with numbers below {@code before}, newest first. The scan is limited, so a page can be
     * short although more links match; the next page continues the scan.
     *
     * @param before 0 to start with the newest
     */
    public Page list(Principal caller, Criteria criteria, long before, int limit) {
        caller.require(Permission.ADMIN);
        seal();
        return new Transactions(reads).read(ReadLevel.LINEARIZABLE, view -> readPage(view, criteria, before, limit));
    }

    private Page readPage(StoreView view, Criteria criteria, long before, int limit) {
        AuditIndex.Reader chain = index.open(view);
        List<AuditLink> links = new ArrayList<>();
        long end = before <= 0 ? chain.end() : Math.min(before, chain.end());
        int scanned = 0;
        while (end > chain.first() && links.size() < limit && scanned + chain.countIndexed() < SCANNED_MAX) {
            long from = Math.max(chain.first(), AuditSegment.findStart(end - 1));
            if (criteria.equals(Criteria.ALL)) from = Math.max(from, end - limit);
            List<StoredLink> read = readPeriod(view, chain, criteria, from, end);
            scanned += read.size();
            for (int i = read.size() - 1; i >= 0 && links.size() < limit; i--) {
                AuditLink link = read.get(i).decode();
                if (criteria.matches(link.record())) links.add(link);
            }
            end = links.size() == limit ? links.get(limit - 1).number() : from;
        }
        if (before <= 0
                && criteria.action.toLowerCase(Locale.ROOT).contains("secret")
                && criteria.matchesAction("secret.read"))
            warnOfMissingReads(view, criteria.words.isEmpty() ? criteria.target : criteria.words.getFirst());
        if (end > chain.first()) return new Page(links, end, 0);
        long oldestMillis = chain.first() > 1 && chain.first() < chain.end()
                ? chain.read(chain.first()).timeMillis(chain.first())
                : 0;
        return new Page(links, 0, oldestMillis > criteria.fromMillis ? oldestMillis : 0);
    }

    /** Says which reads of secrets a search cannot find. */
    private void warnOfMissingReads(StoreView view, String target) {
        if (!settings().secretReads())
            RequestWarnings.add(
                    WarningCode.NOT_CHECKED,
                    "The secrets that applications read are not recorded. To record them: attune audit settings --secret-reads on");
        String[] path = target.split("/", -1);
        if (path.length < 2
                || !NAME.matcher(path[0]).matches()
                || !NAME.matcher(path[1]).matches()) return;
        if (view.range(FileSettings.all(path[0], path[1])).stream()
                .anyMatch(each -> FileSettings.decode(each.value()).shared()))
            RequestWarnings.add(
                    WarningCode.NOT_CHECKED,
                    "Earlier versions of Attune recorded an imported secret only under the importing file. To find those reads, search the whole environment and look for the key.");
    }

    /** Reads a part of one segment, without the links at either end that are outside the period. */
    private static List<StoredLink> readPeriod(
            StoreView view, AuditIndex.Reader chain, Criteria criteria, long from, long to) {
        long low = from;
        long high = to;
        if (criteria.fromMillis > 0 || criteria.toMillis < Long.MAX_VALUE) {
            AuditSegment segment = chain.read(to - 1);
            while (low < high && !criteria.covers(segment.timeMillis(low))) low++;
            while (low < high && !criteria.covers(segment.timeMillis(high - 1))) high--;
        }
        return low == high ? List.of() : StoredLink.read(view, low, high);
    }

    /**
     * The result of verifying the chain.
     *
     * @param links the number of verified links
     * @param head the hash of the last link; store it elsewhere to detect a replacement of the whole chain
     * @param problem the corruption and its position; empty if there is none
     */
    public record Verdict(long links, String head, String problem) {}

    /** Verifies all retained links. */
    public Verdict verify(Principal caller) {
        caller.require(Permission.ADMIN);
        return verify();
    }

    private Verdict verify() {
        seal();
        Optional<KeyValue> removed = removed();
        Found found = verify(AuditLink.Head.read(head()), AuditLink.Head.read(removed));
        return verifyAgainIfTrimmed(found);
    }

    /** Verifies again if retention deleted links during the check, because they would appear to be missing. */
    private Verdict verifyAgainIfTrimmed(Found found) {
        if (found.verdict().problem().isEmpty()) return found.verdict();
        Optional<KeyValue> now = removed();
        return AuditLink.Head.read(now).number() > found.from() ? verify() : found.verdict();
    }

    /** The result for the links after number {@code from}. */
    private record Found(Verdict verdict, long from) {}

    private Found verify(AuditLink.Head head, AuditLink.Head from) {
        AuditLink.Head at = from;
        while (at.number() != head.number()) {
            List<StoredLink> page = readLinks(at.number() + 1, Math.min(at.number() + PAGE, head.number()) + 1);
            if (page.isEmpty()) return found(head, from, at, "link " + (at.number() + 1) + " is missing");
            for (StoredLink each : page) {
                AuditLink link = each.decode();
                String problem = problem(at, link, each.isIntact());
                if (!problem.isEmpty()) return found(head, from, at, problem);
                at = new AuditLink.Head(link.number(), link.hash());
            }
        }
        return found(
                head,
                from,
                at,
                at.hash().equals(head.hash()) ? "" : "the head names another hash than link " + at.number());
    }

    private static Found found(AuditLink.Head head, AuditLink.Head from, AuditLink.Head at, String problem) {
        Verdict verdict = new Verdict(at.number() - from.number(), head.hash(), problem);
        return new Found(verdict, from.number());
    }

    private static String problem(AuditLink.Head at, AuditLink link, boolean intact) {
        if (link.number() != at.number() + 1) return "link " + (at.number() + 1) + " is missing";
        if (!link.previous().equals(at.hash())) return "link " + link.number() + " does not follow the one before";
        return intact ? "" : "link " + link.number() + " was altered";
    }
}
