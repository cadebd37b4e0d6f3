package dev.attune.services.instances;

import dev.attune.config.instance.InstanceRecord;
import dev.attune.model.config.Coordinate;
import dev.attune.model.config.KeyStatus;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.LongConsumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A page of the connected instances of an environment, ordered by application and name.
 *
 * @param counts the totals of all instances in the request's scope, whatever their release and state
 * @param found the number of matching instances on all pages
 * @param after the cursor for the next page; empty on the last page
 */
public record InstancePage(List<InstanceRecord> instances, List<Count> counts, int found, String after) {
    /** The maximum page size. */
    public static final int LIMIT_MAX = 1_000;

    static final Comparator<InstanceRecord> INSTANCE_ORDER = Comparator.comparing(
                    (InstanceRecord each) -> each.spec().application(), InstancePage::compareApplications)
            .thenComparing(each -> each.spec().id());

    private static final Comparator<Has> ORDER = Comparator.comparing(Has::application)
            .thenComparing(Has::file)
            .thenComparing(Has::release, Comparator.reverseOrder())
            .thenComparing(Has::state);

    /** The status by which instances are counted. */
    public record Has(String application, String file, long release, FileRolloutStatus.State state) {}

    /** The number of instances with one status. */
    public record Count(Has has, int instances) {}

    /**
     * A filter for instances.
     *
     * @param application empty for all
     * @param file the file whose status is considered; empty for all files
     * @param cluster the overlay of the file
     * @param release a release that the instance has or was offered; 0 for any
     * @param state the state of a file; null for any
     * @param effect the effect of at least one key of a file; null for any
     * @param text a case-insensitive substring of the instance's name, address, data center or labels
     * @param after the cursor from {@link InstancePage#after}
     */
    public record Criteria(
            String application,
            String file,
            String cluster,
            long release,
            FileRolloutStatus.@Nullable State state,
            KeyStatus.@Nullable Effect effect,
            String text,
            String after,
            int limit) {

        /** Returns a request for all instances of an application, or of the environment if the application is empty. */
        public static Criteria unfiltered(String application, String after, int limit) {
            return new Criteria(application, "", Coordinate.DEFAULT_CLUSTER, 0, null, null, "", after, limit);
        }

        boolean names(InstanceRecord each) {
            if (text.isEmpty()) return true;
            String wanted = text.toLowerCase(Locale.ROOT);
            InstanceRecord.Spec spec = each.spec();
            String all = spec.id() + ' ' + spec.ip() + ' ' + spec.dataCentre() + ' ' + spec.labels();
            return all.toLowerCase(Locale.ROOT).contains(wanted);
        }

        private boolean matches(FileRolloutStatus each) {
            return (release == 0 || each.release() == release)
                    && (state == null || state == each.state())
                    && (effect == null || each.hasEffect(effect));
        }

        private boolean isForAll() {
            return release == 0 && state == null && effect == null;
        }
    }

    /**
     * Returns a page of instances that have the wanted file and name.
     *
     * @param restrict copies an instance with only the files to show. Only the copies on the page are retained.
     * @param reserve counts the bytes of the page
     */
    static InstancePage of(
            List<InstanceRecord> all, Criteria criteria, UnaryOperator<InstanceRecord> restrict, LongConsumer reserve) {
        Map<Has, Integer> counts = new HashMap<>();
        List<InstanceRecord> candidates = new ArrayList<>();
        int found = 0;
        for (InstanceRecord each : all) {
            List<FileRolloutStatus> files = FileRolloutStatus.of(restrict.apply(each));
            for (FileRolloutStatus one : files) {
                Has has = new Has(each.spec().application(), one.file(), one.release(), one.state());
                if (counts.merge(has, 1, Integer::sum) == 1) reserve.accept(InstanceSizes.estimateCount(has));
            }
            if (!criteria.isForAll() && files.stream().noneMatch(criteria::matches)) continue;
            found++;
            if (criteria.after.isEmpty() || toCursor(each).compareTo(criteria.after) > 0) candidates.add(each);
        }
        InstancePage page = truncate(candidates, counts, found, criteria.limit, false);
        List<InstanceRecord> shown = new ArrayList<>();
        for (InstanceRecord each : page.instances) {
            InstanceRecord copy = restrict.apply(each);
            reserve.accept(InstanceSizes.estimateCopy(each, copy));
            shown.add(copy);
        }
        return new InstancePage(List.copyOf(shown), page.counts, found, page.after);
    }

    /** Merges the pages that several nodes returned for one request. */
    static InstancePage merge(List<InstancePage> pages, int limit) {
        Map<Has, Integer> counts = new HashMap<>();
        List<InstanceRecord> candidates = new ArrayList<>();
        for (InstancePage page : pages) {
            page.counts.forEach(each -> counts.merge(each.has, each.instances, Integer::sum));
            candidates.addAll(page.instances);
        }
        boolean more = pages.stream().anyMatch(page -> !page.after.isEmpty());
        return truncate(
                candidates, counts, pages.stream().mapToInt(InstancePage::found).sum(), limit, more);
    }

    private static InstancePage truncate(
            List<InstanceRecord> candidates, Map<Has, Integer> counts, int found, int limit, boolean more) {
        candidates.sort(INSTANCE_ORDER);
        int end = Math.min(limit, candidates.size());
        // The connections of one instance stay on one page, so that its name is enough to continue.
        while (end < candidates.size() && INSTANCE_ORDER.compare(candidates.get(end - 1), candidates.get(end)) == 0)
            end++;
        return new InstancePage(
                List.copyOf(candidates.subList(0, end)),
                counts.entrySet().stream()
                        .map(each -> new Count(each.getKey(), each.getValue()))
                        .sorted(Comparator.comparing(Count::has, ORDER))
                        .toList(),
                found,
                more || end < candidates.size() ? toCursor(candidates.get(end - 1)) : "");
    }

    /** Orders applications as their {@link #toCursor}s are ordered. */
    private static int compareApplications(String first, String second) {
        return first.equals(second) ? 0 : (first + '/').compareTo(second + '/');
    }

    private static String toCursor(InstanceRecord each) {
        return each.spec().application() + '/' + each.spec().id();
    }
}
