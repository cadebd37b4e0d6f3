package dev.attune.e2e.model;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * One way to change a value. A step is a command, a request such as {@code PUT /path body}, or an event such as {@code @incident}.
 *
 * @param checks its row in the manual's table of checks
 * @param before the steps that prepare it, separated by semicolons
 * @param steps the steps that change the value
 */
record Door(String checks, String before, String steps) {
    /** The commands that have no door, by the reason. A name stands for its subcommands too. */
    static final Map<String, String> OTHER_COMMANDS = Map.of(
            "They do not touch files",
            """
            audit, cluster, completion, console, context, demo, group, help, kv, login, logout, metrics, notify, secret new-key, server,
            simulate, token, trust, user, application create, application describe, environment create, environment describe,
            environment protect, environment settings, file access, file purge, file settings, options, environment strict""",
            "They only read",
            """
            agent, exec, diff, get, history, instances, list, application effective, application rules, application unused,
            application variables, application watch, canary list, change list, change show, environment commit, environment export,
            environment pull, environment rules, file impact, file search, file validate, rollout list, rollout show, rollout watch,
            flag list, flag show""",
            "They prepare a write for a door, or act on one that has passed it",
            """
            change approve, change close, change create, change reject, change reopen, change submit, environment prune, restart, rollout abort,
            rollout advance, rollout pause, rollout resume""",
            "They keep the values, or remove the applications that use them",
            "secret encrypt, secret rotate, application delete, application erase, application rename, environment delete, environment erase, environment rename",
            "It needs an editor, and then sends the request of put",
            "edit",
            "They edit a flag, and then send the request of put",
            "flag create, flag on, flag percent, flag remove",
            "Tuning gets no test, as the door of a pin shows",
            "tune");

    /** The operations of the REST API that are no GET and have no door, by the reason, as regular expressions. */
    static final Map<String, String> OTHER_ROUTES = Map.of(
            "They do not touch files",
            """
            (kv|lease|token|session|user|group|trustRule|member|cluster|leader|snapshot|restore|upgrade)[A-Z].*, logIn, logOut, logInWithPassword,
            changePassword, .*Notification.*, put(Audit|History|Signal|Catalog|File|Environment)Settings, put(Environment|Application),
            copy(Environment|Application)Rules, exportMetrics, exportLogs, sendLogLines, noteDeployment, receiveAlerts, reportAsParticipant,
            updateSource, recordSource(Commit|Status)""",
            "They only read",
            """
            listDraftKeys, maskDraft, previewFlag, compareDraft, edit(Flag|Policy)?Draft, backtestPolicies, compareSource, dryRunSource, voteOn(Source|Edits),
            check(GrayRule|Import|File)""",
            "They prepare a write for a door, or act on one that has passed it",
            """
            (create|edit|submit|approve|reject|close|reopen|commentOn)Change, submitUndo, submitRollbackToTime, restartInstances, stopSourceRollout,
            (pause|resume|promote|abort|cancel)Rollout, purgeRelease, purgeRejectedChanges, runRetention""",
            "They keep the values, or remove the applications that use them",
            "encryptCredentials, rotateSecrets, (delete|erase)(Environment|Application)",
            "Tuning gets no test, as the door of a pin shows",
            "(approve|reject|revert)Decision, (pause|resume)Policy, (un)?pinKey, switch.*Tuning(On|Off)");

    private static final String FILE = "prod/shop/app.yaml";
    private static final String PATH = "/apps/shop/files/app.yaml";
    private static final String SET = "set " + FILE + " pool 500";
    private static final String RELEASE = "release prod --put shop/app.yaml=new.yaml";

    private static final String OTHER_KEY = "set " + FILE + " text b";
    private static final String OTHER_ROLLOUT = "release prod --set shop/app.yaml:text=b --strategy staged";
    private static final String UNPROTECT = "PUT /settings {'protect': false}";
    private static final String EDITS = "[{'application': 'shop', 'file': 'app.yaml', 'base': 1, 'text': 'pool: 500'}]";

    private static final String DRAFT = "POST /changes {'edits': " + EDITS + "}; POST /changes/$CHANGE/submit";

    static List<Door> listAll() {
        List<Door> doors = new ArrayList<>();
        addWrites(doors);
        addRollouts(doors);
        addConsole(doors);
        addRules(doors);
        addExceptions(doors);
        return doors;
    }

    private static void addWrites(List<Door> doors) {
        for (String command : List.of(
                SET,
                "set " + FILE + " pool=500 text=b",
                "put " + FILE + " -f new.yaml",
                "unset " + FILE + " pool",
                "file delete " + FILE,
                "file import " + FILE + " new.yaml")) {
            for (String strategy : List.of("", " --strategy checked", " --strategy atomic"))
                doors.add(new Door("canary", "", command + strategy));
            doors.add(new Door("immediate", "", command + " --strategy immediate"));
        }
        doors.add(new Door("canary", "", "set " + FILE + " pool false"));
        doors.add(new Door("canary", "", "set " + FILE + " pool off"));
        doors.add(new Door("canary", OTHER_KEY, SET));
        doors.add(new Door("canary", OTHER_ROLLOUT, SET));
        doors.add(new Door("canary", SET + "; @stop", SET + " --strategy checked"));
        doors.add(new Door("canary", SET + "; @stop", "rollback " + FILE + " 2 -y"));
        doors.add(new Door("canary", SET + "; @stop", "release prod --rollback shop/app.yaml=2"));
        doors.add(new Door(
                "canary",
                SET + "; @stop; " + DRAFT.replace("'base': 1", "'base': 1, 'rollback': true, 'restores': 2"),
                "POST /changes/$CHANGE/release"));
        for (String claim : List.of(
                "",
                ", 'restores': 0",
                ", 'restores': 1",
                ", 'restores': 99",
                ", 'canary': {'name': 'all', 'rule': {'percent': 100}}"))
            doors.add(new Door(
                    "canary",
                    DRAFT.replace("'base': 1", "'base': 1, 'rollback': true" + claim),
                    "POST /changes/$CHANGE/release"));
        doors.add(new Door(
                "canary", DRAFT.replace("'text': 'pool: 500'", "'rollback': true"), "POST /changes/$CHANGE/release"));
        doors.add(new Door("canary", SET + "; @stop", "repeat prod --rollout 1"));
        doors.add(new Door("canary", DRAFT, "change schedule prod $CHANGE --at $LATER; @later"));
        doors.add(new Door(
                "canary", "environment settings prod --untested-key text", "set " + FILE + " pool=500 text=b"));
        doors.add(new Door("canary", "environment settings prod --untested-key mail:pool", SET));
    }

    private static void addRollouts(List<Door> doors) {
        Map<String, String> commands = Map.of(
                RELEASE,
                "",
                "apply prod source",
                "",
                "promote test/shop prod",
                "promote prod/shop test; put test/shop/app.yaml -f new.yaml",
                "change release prod $CHANGE",
                DRAFT);
        commands.keySet().stream().sorted().forEach(command -> {
            String before = commands.get(command);
            for (String option : List.of("", " --strategy checked", " --strategy atomic"))
                doors.add(new Door("canary", before, command + option));
            for (String stages : List.of("", " --stage 100%:0"))
                doors.add(new Door("stages", before, command + " --strategy staged" + stages));
            doors.add(new Door("stages", before + "; @policy", command));
            doors.add(new Door("immediate", before, command + " --strategy immediate"));
        });
        doors.add(new Door("canary", "", RELEASE + " --strategy atomic --quorum 50"));
        doors.add(new Door("stages", "", RELEASE + " --strategy staged --stage 100%:0 --guard default"));
        for (String earlier : List.of(OTHER_KEY, OTHER_ROLLOUT)) {
            doors.add(new Door("canary", earlier, "release prod --set shop/app.yaml:pool=500"));
            for (String busy : List.of(" --if-busy queue --wait", " --if-busy override")) {
                doors.add(new Door("canary", earlier, RELEASE + busy));
                doors.add(new Door("stages", earlier, RELEASE + busy + " --strategy staged"));
            }
        }
    }

    private static void addConsole(List<Door> doors) {

        doors.add(new Door("canary", "", "PUT " + PATH + " pool: 500"));
        doors.add(new Door("canary", DRAFT, "POST /changes/$CHANGE/release"));
        for (String strategy : List.of("checked", "atomic", "progressive")) {
            String checks = strategy.equals("progressive") ? "stages" : "canary";
            String plan = "{'strategy': '" + strategy + "'";
            doors.add(new Door(checks, "", "POST /rollouts " + plan + ", 'files': " + EDITS + "}"));
            doors.add(new Door(checks, DRAFT, "POST /changes/$CHANGE/rollout " + plan + "}"));
            doors.add(
                    new Door(checks, DRAFT, "POST /changes/$CHANGE/schedule/rollout?at=$LATER " + plan + "}; @later"));
        }
        doors.add(new Door("canary", "environment settings prod --restart", "POST /rollouts {'files': " + EDITS + "}"));
        for (String taken : List.of("queue", "override"))
            doors.add(
                    new Door("canary", OTHER_KEY, "POST /rollouts {'taken': '" + taken + "', 'files': " + EDITS + "}"));
    }

    private static void addRules(List<Door> doors) {
        String rule = "canary set " + FILE + " all ";
        String unselected = rule + "-f new.yaml --label name=nobody --intended";
        doors.add(new Door("canary", "", rule + "-f new.yaml --percent 100"));
        doors.add(new Door("canary", unselected, rule + "--percent 100"));
        doors.add(new Door("canary", unselected, "canary release " + FILE + " all"));
        doors.add(new Door("forced", unselected, "canary release " + FILE + " all --force"));
        doors.add(new Door(
                "canary",
                rule + "-f pinned.yaml --percent 100 --intended; " + SET + " --intended; @finish",
                "canary drop " + FILE + " all"));
    }

    private static void addExceptions(List<Door> doors) {
        String repaired = SET + " --intended; set " + FILE + " pool 200 --intended";
        doors.add(new Door("unprotected", UNPROTECT, SET));
        doors.add(new Door("unprotected", UNPROTECT, RELEASE + " --strategy staged"));
        for (String write : List.of(SET, RELEASE)) {
            for (String before : List.of("", "@incident"))
                doors.add(new Door("intended", before, write + " --intended"));
            doors.add(new Door("immediate", "@incident", write + " --strategy immediate"));
            doors.add(new Door("incident", "@incident", write + " --strategy atomic"));
            doors.add(new Door("incident", OTHER_KEY + "; @incident", write));
        }
        for (String write : List.of(SET, RELEASE, "apply prod source", "PUT " + PATH + " pool: 500"))
            doors.add(new Door("incident", "@incident", write));
        doors.add(new Door("incident", DRAFT + "; @incident", "change release prod $CHANGE"));
        doors.add(new Door("incident", OTHER_ROLLOUT + "; @incident", RELEASE + " --if-busy override"));
        doors.add(new Door("canary", OTHER_KEY + "; @incident", RELEASE + " --if-busy queue --wait"));
        doors.add(new Door("emergency", "@incident", SET + " --emergency -m outage"));
        doors.add(new Door("listed-keys", "environment settings prod --untested-key po*", SET));
        doors.add(new Door("listed-keys", "environment settings prod --untested-key shop:POOL", RELEASE));
        doors.add(new Door("emergency", "", SET + " --emergency -m outage"));
        doors.add(new Door("flag-off", "@flags", "flag off prod/shop sale"));
        doors.add(new Door("cannot-wait", "", "@pin"));
        doors.add(new Door("undo", repaired, "rollback " + FILE + " 2 -y"));
        doors.add(new Door("undo", repaired, "rollback prod --write $WRITE -y"));
        for (String request : List.of(
                "rollback prod --write $WRITE -y --submit",
                DRAFT.replace("'base': 1", "'base': 3, 'rollback': true, 'restores': 2")
                        .replace("500", "500\\ntext: a")))
            doors.add(new Door("undo", repaired + "; " + request, "change release prod $CHANGE"));
        doors.add(new Door(
                "undo", SET + " --intended; @later; set " + FILE + " pool 200 --intended", "POST /rollback?to=$LATER"));
        doors.add(new Door(
                "undo",
                SET + " --intended; " + DRAFT.replace("500", "200").replace("'base': 1", "'base': 2")
                        + "; change release prod $CHANGE --intended",
                "change rollback prod $CHANGE -y"));
    }

    @Override
    public String toString() {
        return before.isEmpty() ? steps : steps + " (after " + before + ")";
    }
}
