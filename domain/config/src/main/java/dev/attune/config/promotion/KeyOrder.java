package dev.attune.config.promotion;

import dev.attune.config.edit.DocumentStructure;
import dev.attune.config.edit.KeyOutline;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/** Compares the order of keys with that of a promotion's source. It matters in a map of routes or rules, where the first match wins. */
record KeyOrder(Map<String, KeyOutline.Entry> source, DocumentStructure structure) {
    private static final int WILDCARDS_MAX = 100;

    /** Returns the added keys that are behind the existing sibling which follows them in the source. The parameters are ordered ids. */
    List<String> listMisplaced(Set<String> added, Set<String> result) {
        Map<String, Integer> positions = number(result);
        List<String> ids = source.keySet().stream().filter(result::contains).toList();
        List<String> misplaced = new ArrayList<>();
        int previous = -1;
        for (int next = 0; next < ids.size(); next++) {
            String follower = ids.get(next);
            if (added.contains(follower)) continue;
            for (String id : ids.subList(previous + 1, next)) {
                int depth = previous < 0 ? 0 : Math.max(0, countSharedParents(id, ids.get(previous)));
                if (countSharedParents(id, follower) >= depth
                        && positions.getOrDefault(id, 0) > positions.getOrDefault(follower, 0))
                    misplaced.add(find(id).key());
            }
            previous = next;
        }
        return misplaced;
    }

    /** Returns -1 for keys of different profiles. A properties file has no parents. */
    private int countSharedParents(String one, String other) {
        if (!find(one).profile().equals(find(other).profile())) return -1;
        return Math.max(
                0,
                Arrays.mismatch(
                        structure.findShape(find(one)).path().toArray(),
                        structure.findShape(find(other)).path().toArray()));
    }

    /** Returns the keys with a wildcard that have other siblings in front of them in the target. */
    List<String> listMovedWildcards(Set<String> target) {
        return source.keySet().stream()
                .filter(id -> id.contains("*") && target.contains(id))
                .limit(WILDCARDS_MAX)
                .filter(id ->
                        !listInFront(id, source.keySet(), target).equals(listInFront(id, target, source.keySet())))
                .map(id -> find(id).key())
                .toList();
    }

    private static Set<String> listInFront(String wildcard, Set<String> ids, Set<String> shared) {
        String name = wildcard.substring(0, wildcard.indexOf('*') + 1);
        String parent = name.substring(
                0, Math.max(name.indexOf('\n') + 1, Math.max(name.lastIndexOf('.'), name.lastIndexOf('['))));
        return ids.stream()
                .takeWhile(id -> !id.equals(wildcard))
                .filter(id -> id.startsWith(parent) && !id.startsWith(name) && shared.contains(id))
                .collect(Collectors.toSet());
    }

    private KeyOutline.Entry find(String id) {
        return Objects.requireNonNull(source.get(id));
    }

    private static Map<String, Integer> number(Set<String> ids) {
        Map<String, Integer> positions = new LinkedHashMap<>();
        for (String id : ids) positions.put(id, positions.size());
        return positions;
    }
}
