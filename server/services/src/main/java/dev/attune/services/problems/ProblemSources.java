package dev.attune.services.problems;

import dev.attune.api.health.Finding;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;

/** Combines sources, so that one that fails hides no other. Thread-safe. */
public final class ProblemSources implements ProblemSource {
    /** The code of an entry that says what the list may lack. */
    public static final String NOT_CHECKED = "not-checked";

    private static final int PER_SOURCE_MAX = 500;

    private final Map<String, ProblemSource> sources = new ConcurrentSkipListMap<>();

    /** @param name what the source checks, such as {@code channels} */
    public void add(String name, ProblemSource source) {
        sources.put(name, source);
    }

    @Override
    public synchronized List<OpenProblem> find(long nowMillis) {
        List<OpenProblem> all = new ArrayList<>();
        sources.forEach((name, source) -> {
            try {
                List<OpenProblem> found = source.find(nowMillis);
                found.stream()
                        .sorted(Comparator.comparing(each -> each.finding().severity()))
                        .limit(PER_SOURCE_MAX)
                        .forEach(all::add);
                if (found.size() > PER_SOURCE_MAX)
                    all.add(new OpenProblem(
                            ProblemScope.CLUSTER,
                            Finding.advice(
                                    NOT_CHECKED,
                                    name,
                                    "The check of " + name + " has " + (found.size() - PER_SOURCE_MAX)
                                            + " more findings.",
                                    "Resolve the listed ones first.")));
            } catch (RuntimeException e) {
                all.add(new OpenProblem(
                        ProblemScope.CLUSTER,
                        Finding.problem(
                                NOT_CHECKED,
                                name,
                                "The check of " + name + " failed: " + TaskFailures.describe(e),
                                "If this continues, report it as a bug.")));
            }
        });
        return all;
    }
}
