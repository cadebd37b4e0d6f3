package dev.attune.services.base.problems;

import dev.attune.access.Permission;
import dev.attune.access.Principal;
import dev.attune.api.ApiValues;
import dev.attune.api.health.Finding;
import dev.attune.api.health.ProblemList;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Lists the problems that a caller may see. Thread-safe; blocks. */
public final class ProblemService {

    private final ProblemMonitor monitor;

    public ProblemService(ProblemMonitor monitor) {

        this.monitor = monitor;
    }

    /** @param fresh whether to check again even if the last result is only seconds old */
    public ProblemList list(Principal caller, boolean fresh) {
        caller.require(Permission.KNOWN);
        boolean includesNodes = caller.may(Permission.READ);

        List<ProblemList.Entry> entries = new ArrayList<>();
        Set<String> hiddenCodes = new HashSet<>();
        for (DatedProblem each : fresh && includesNodes ? monitor.refresh() : monitor.readRecent()) {
            OpenProblem problem = each.problem();
            Finding finding = problem.finding();
            String since = ApiValues.time(each.sinceMillis());
            boolean mayFail = !Finding.neverFailsDoctor(finding.code());
            if (problem.scope().isVisibleTo(caller))
                entries.add(ProblemList.Entry.of(finding, since, mayFail)
                        .withScope(
                                problem.scope().environment(), problem.scope().applications()));
            // This caller can read the code in the metrics, and may be following its alert.
            else if (includesNodes && finding.severity() == Finding.Severity.PROBLEM && hiddenCodes.add(finding.code()))
                entries.add(ProblemList.Entry.of(describeHidden(finding.code()), since, mayFail));
        }
        return new ProblemList(includesNodes, entries);
    }

    private static Finding describeHidden(String code) {
        return Finding.problem(
                "restricted",
                code,
                "Only administrators see the details of the problem " + code + ".",
                "Ask one to run: attune cluster doctor");
    }
}
