package dev.attune.services.delivery.crashes;

import dev.attune.services.delivery.crashes.LostConnections.Loss;
import dev.attune.services.delivery.crashes.LostConnections.Start;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** Finds the processes that have crashed, and that a supervisor has started again. An eviction changes the host, and a deployment the version. */
final class RestartedProcesses {
    /** The default id of an instance is its host and its process id. */
    private static final Pattern PROCESS_ID = Pattern.compile("-\\d+$");

    private RestartedProcesses() {}

    /** Returns the losses that a new process with the same host and version has followed, each its own. */
    static List<Loss> list(List<Loss> losses, List<Start> starts) {
        Map<List<String>, Deque<Start>> byPlace = new HashMap<>();
        starts.stream()
                .filter(Start::newProcess)
                .distinct()
                .sorted(Comparator.comparingLong(Start::connectedMillis))
                .forEach(each -> byPlace.computeIfAbsent(toPlace(each), absent -> new ArrayDeque<>())
                        .add(each));
        List<Loss> restarted = new ArrayList<>();
        for (Loss each : losses.stream()
                .sorted(Comparator.comparingLong(Loss::lostMillis))
                .toList()) {
            Deque<Start> later = byPlace.getOrDefault(toPlace(each.toStart()), new ArrayDeque<>());
            while (!later.isEmpty() && later.getFirst().connectedMillis() < each.lostMillis()) later.removeFirst();
            if (!each.cutOff() && later.pollFirst() != null) restarted.add(each);
        }
        return restarted;
    }

    /** Returns the deaths of the processes that have started in the place of a lost one. Jobs follow each other too, so they do not count. */
    static List<Loss> listSuccessors(Loss first, List<Loss> losses) {
        return losses.stream()
                .filter(each -> each.newProcess()
                        && each.connectedMillis() >= first.lostMillis()
                        && !each.equals(first)
                        && !CrashTally.mayBeJob(each)
                        && toPlace(each.toStart()).equals(toPlace(first.toStart())))
                .toList();
    }

    private static List<String> toPlace(Start start) {
        return List.of(PROCESS_ID.matcher(start.instance()).replaceFirst(""), start.version());
    }
}
