package dev.attune.cli.command.access;

import dev.attune.api.audit.AuditPage;
import dev.attune.api.audit.AuditSettingsRequest;
import dev.attune.api.audit.AuditSettingsResponse;
import dev.attune.api.audit.AuditVerification;
import dev.attune.api.warnings.WarningCode;
import dev.attune.cli.api.ApiPath;
import dev.attune.cli.api.ApiRequest;
import dev.attune.cli.command.support.ApiWords;
import dev.attune.cli.command.support.BaseCommand;
import dev.attune.cli.command.support.CommandGroup;
import dev.attune.cli.command.support.PagedList;
import dev.attune.cli.command.support.TimeArguments;
import dev.attune.cli.command.support.TimeFormatter;
import dev.attune.cli.output.ApiResponse;
import dev.attune.cli.output.Progress;
import dev.attune.cli.output.Table;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The commands of the audit log. */
public final class AuditCommands {
    private static final ApiPath PATH = ApiPath.of("audit", "settings");
    private static final PagedList<AuditPage> RECORDS = new PagedList<>(AuditPage.class, "records", "before", 500);

    private AuditCommands() {}

    public static CommandLine create() {
        CommandLine audit = CommandGroup.create("audit", "List and verify the audit log.");
        audit.addSubcommand("list", new ListRecords());
        audit.addSubcommand("verify", new Verify());
        audit.addSubcommand("settings", new Settings());
        return audit;
    }

    @Command(description = "Search the whole audit log, newest first.")
    static final class ListRecords extends BaseCommand {
        @Option(
                names = "--limit",
                paramLabel = "N",
                defaultValue = "50",
                description = "Number of records to show (default: 50).")
        int limit;

        @Option(names = "--before", paramLabel = "N", description = "Only records numbered below N.")
        long before;

        @Option(names = "--who", paramLabel = "TEXT", description = "Only actors that contain this text.")
        String who = "";

        @Option(
                names = "--action",
                paramLabel = "TEXT",
                description = "Only actions that contain this text, such as secret.read.")
        String action = "";

        @Option(
                names = "--target",
                paramLabel = "TEXT",
                description = "Only targets that contain this text, such as prod/orders/app.yaml.")
        String target = "";

        @Option(
                names = "--text",
                paramLabel = "WORDS",
                description =
                        "Only records with all these words in the target or detail, such as a secret's key or a setting.")
        String text = "";

        @Option(
                names = "--from",
                paramLabel = "TIME",
                description = "Only since this time: " + TimeArguments.EXAMPLES + ".")
        String from = "";

        @Option(names = "--to", paramLabel = "TIME", description = "Only before this time.")
        String to = "";

        @Override
        public Integer call() {
            ApiPath path = ApiPath.of("audit");
            Map<String, String> filters = new LinkedHashMap<>();
            filters.put("who", who);
            filters.put("action", action);
            filters.put("target", target);
            filters.put("text", text);
            TimeArguments times = TimeArguments.of(context);
            filters.put("from", times.readFilter("--from", from));
            filters.put("to", times.readFilter("--to", to));
            for (var filter : filters.entrySet()) path = path.queryUnlessEmpty(filter.getKey(), filter.getValue());
            var response = search(path);
            context.answer(response, answer -> {
                Table table = Table.of("NUMBER", "TIME", "WHO", "ACTION", "TARGET", "DETAIL");
                for (var each : answer.records())
                    table.row(
                            each.number(),
                            TimeFormatter.show(each.time()),
                            each.who(),
                            ApiWords.action(each.action()),
                            each.target(),
                            each.action().startsWith("tune.")
                                    ? TimeFormatter.localizeSentence(each.detail())
                                    : TimeFormatter.localizeMessage(each.detail()));
                return context.show(table);
            });
            AuditPage page = response.body();
            if (page.before() != null && !context.json())
                context.terminal().say("For older records, add --before " + page.before());
            if (page.retainedSince() != null)
                context.warnings()
                        .add(WarningCode.TRUNCATED.with("Records before " + TimeFormatter.show(page.retainedSince())
                                + " were not searched, because retention has removed them."));
            return 0;
        }

        private ApiResponse<AuditPage> search(ApiPath path) {
            try (Progress progress = context.terminal().progress("Records left to search", 0)) {
                return RECORDS.read(
                        context.client(),
                        path,
                        Long.toString(before),
                        Math.max(1, limit),
                        next -> progress.at(Long.parseLong(next) - 1));
            }
        }
    }

    @Command(description = "Check that no audit record was changed or removed.")
    static final class Verify extends BaseCommand {
        @Override
        public Integer call() {
            var response = context.client().get(ApiPath.of("audit", "verify"), AuditVerification.class);
            context.answer(
                    response,
                    verdict -> verdict.intact()
                            ? "intact: " + verdict.records() + " records, the last with hash " + verdict.head()
                            : "");
            AuditVerification verdict = response.body();
            if (!verdict.intact())
                throw new AttuneException(
                        ErrorCode.FAILED_PRECONDITION,
                        "the audit records were tampered with or are corrupt: " + verdict.problem());
            return 0;
        }
    }

    @Command(
            description = {
                "Show or change the optional events and the retention of the audit log.",
                "Changes to files, settings and access are always recorded. With --keys on, each change of"
                        + " a raw key or lease also writes an audit record."
            })
    static final class Settings extends BaseCommand {
        @Option(names = "--keys", paramLabel = "on|off", description = "Also record changes of raw keys and leases.")
        @Nullable String keys;

        @Option(
                names = "--secret-reads",
                paramLabel = "on|off",
                description = "Also record the secrets that applications read.")
        @Nullable String secretReads;

        @Option(names = "--keep-records", paramLabel = "N", description = "Retain the newest N records; 0 for all.")
        @Nullable Long keepRecords;

        @Override
        public Integer call() {
            var wanted = new AuditSettingsRequest(
                    keys == null ? null : isOn("--keys", keys),
                    keepRecords,
                    secretReads == null ? null : isOn("--secret-reads", secretReads));
            ApiRequest request = keys == null && keepRecords == null && secretReads == null
                    ? ApiRequest.get(PATH)
                    : ApiRequest.json("PUT", PATH, wanted);
            context.answer(
                    context.client().call(request, AuditSettingsResponse.class),
                    now -> context.show(Table.of("SETTING", "VALUE")
                            .row("keys", toWord(now.keys()))
                            .row("secret-reads", toWord(now.secretReads()))
                            .row("keep-records", now.keepRecords() == 0 ? "all" : Long.toString(now.keepRecords()))));
            return 0;
        }

        private static String toWord(boolean on) {
            return on ? "on" : "off";
        }

        private static boolean isOn(String option, String word) {
            if (word.equals("on") || word.equals("off")) return word.equals("on");
            throw new AttuneException(ErrorCode.INVALID_ARGUMENT, option + ": " + word + " (expected: on or off)");
        }
    }
}
