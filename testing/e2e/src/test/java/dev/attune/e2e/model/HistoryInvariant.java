package dev.attune.e2e.model;

import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/** Checks, without the model, that the history shows every key whose value has changed in the current release. Tuning has its own rows. */
final class HistoryInvariant {
    private final Set<Integer> released = new HashSet<>();
    private Content previous = Content.FIRST;

    Optional<String> check(Step step, Content current, Observation actual) {
        Set<Key> hidden = previous.diff(current, App.ALL).keySet();
        previous = current;
        if (step.kind() == StepKind.OVERLOAD || step.kind() == StepKind.RECOVER) hidden.remove(Key.POOL);
        for (Observation.Row row : actual.rows())
            if (row.state() == Write.State.RELEASED && released.add(row.step())) hidden.removeAll(row.keys());
        return hidden.isEmpty() ? Optional.empty() : Optional.of("history: no write shows the change of " + hidden);
    }
}
