package dev.attune.config.promotion;

import java.util.Collection;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Tells the changes of a source from other differences, by walking the histories of both files back in time. A difference is a change if the
 * source once had the target's value, and has changed the key since both last had the same value. Used once, by one thread.
 */
public final class ChangeFinder {
    /**
     * A file while one release was current.
     *
     * @param revision the store revision from which it was current
     * @param first whether the file began with this release
     * @param units the values of each list, flag or other key, by the rest of their keys
     */
    public record State(long revision, boolean first, Map<String, Map<String, String>> units) {
        Map<String, String> get(String unit) {
            return units.getOrDefault(unit, Map.of());
        }
    }

    private final Iterator<State> sources;
    private final Iterator<State> targets;
    private final State source;
    private final State target;
    private final Set<String> open = new LinkedHashSet<>();
    private final Set<String> agreed = new LinkedHashSet<>();
    private final Map<String, KeepReason> kept = new LinkedHashMap<>();

    /** Both histories start with the current release, and are read only as far as needed. */
    public ChangeFinder(Iterator<State> sources, Iterator<State> targets) {
        this.sources = sources;
        this.targets = targets;
        this.source = sources.next();
        this.target = targets.next();
    }

    /** Returns those of the units whose difference is no change of the source. */
    public Map<String, KeepReason> findKept(Collection<String> units) {
        open.addAll(units);
        State from = source;
        State newer = source;
        State to = target;
        while (true) {
            compare(from, newer, to);
            if (open.isEmpty()) return kept;
            if (targets.hasNext() && (to.revision > from.revision || !sources.hasNext())) {
                to = targets.next();
            } else if (sources.hasNext()) {
                newer = from;
                from = sources.next();
            } else {
                break;
            }
            // Before its oldest retained release, the target may have had the source's value and given it up.
            if (newer.revision > from.revision && newer.revision < to.revision && !to.first && !targets.hasNext())
                keepUndecided();
        }
        if (!from.first || !to.first) keepUndecided();
        for (String unit : open)
            kept.put(unit, agreed.contains(unit) ? KeepReason.CHANGED_IN_BOTH : KeepReason.ALWAYS_DIFFERED);
        return kept;
    }

    private void keepUndecided() {
        for (String unit : open) if (!agreed.contains(unit)) kept.put(unit, KeepReason.HISTORY_INCOMPLETE);
        open.retainAll(agreed);
    }

    /** @param newer the state of the source that replaced {@code from}, or {@code from} if it is current */
    private void compare(State from, State newer, State to) {
        boolean targetExisted = newer.revision == from.revision || newer.revision > to.revision;
        Set<List<String>> renamed = listDroppedValues(from, newer);
        for (Iterator<String> units = open.iterator(); units.hasNext(); ) {
            String unit = units.next();
            Map<String, String> value = from.get(unit);
            // Every file once lacked each key, so that counts only while both files existed.
            if (value.isEmpty() && !targetExisted) continue;
            if (value.equals(target.get(unit))) {
                units.remove();
                if (value.isEmpty()
                        && renamed.contains(List.copyOf(newer.get(unit).values())))
                    kept.put(unit, KeepReason.ALWAYS_DIFFERED);
            } else if (targetExisted
                    && value.equals(to.get(unit))
                    && agreed.add(unit)
                    && value.equals(source.get(unit))) {
                units.remove();
                kept.put(unit, KeepReason.CHANGED_IN_TARGET);
            }
        }
    }

    /** Returns the source's own values of the keys that a release has removed. Under a new name, they are still its own. */
    private Set<List<String>> listDroppedValues(State from, State newer) {
        Set<List<String>> dropped = new LinkedHashSet<>();
        from.units.forEach((unit, value) -> {
            if (!newer.units.containsKey(unit) && !value.equals(target.get(unit)))
                dropped.add(List.copyOf(value.values()));
        });
        return dropped;
    }
}
