package dev.attune.cli.command.files;

import static dev.attune.api.ApiValues.orEmpty;
import static java.util.Objects.requireNonNullElse;

import dev.attune.api.settings.EnvironmentSettingsResponse;
import dev.attune.api.settings.FileSettingsResponse;
import dev.attune.cli.command.support.TimeFormatter;
import dev.attune.cli.output.Table;
import dev.attune.config.settings.BakeSettings;
import dev.attune.config.settings.DeliveryDefaults;
import dev.attune.config.settings.TuningBudgets;
import java.util.List;
import java.util.Map;

/** Formats settings as tables. Each row has the name of the option that changes it, and shows the default if none is stored. */
final class SettingsTables {
    private SettingsTables() {}

    static Table ofFile(FileSettingsResponse settings) {
        Table table = Table.of("SETTING", "VALUE")
                .row("public", settings.shared())
                .row("owner", settings.owner().isEmpty() ? "-" : settings.owner())
                .row("schema", settings.schema().isEmpty() ? "-" : settings.schema())
                .row("format", requireNonNullElse(settings.format(), "by file extension"));
        addEach(table, "tag", settings.tags());
        addEach(table, "environment-key", orEmpty(settings.environmentKeys()));
        return table;
    }

    static Table ofEnvironment(EnvironmentSettingsResponse settings) {
        Table table = Table.of("SETTING", "VALUE").row("approvals", settings.approvals());
        Map<String, Integer> byApplication = requireNonNullElse(settings.applicationApprovals(), Map.of());
        addEach(
                table,
                "app-approvals",
                byApplication.entrySet().stream()
                        .map(each -> each.getKey() + "=" + each.getValue())
                        .toList());
        addEach(
                table,
                "freeze",
                settings.freezes().stream()
                        .map(each -> TimeFormatter.show(each.from()) + ".." + TimeFormatter.show(each.to())
                                + (each.reason().isEmpty() ? "" : " " + each.reason()))
                        .toList());
        addEach(table, "emergency-policy", orEmpty(settings.emergencyPolicies()));
        addEach(table, "untested-key", UntestedKeys.format(settings.untestedKeys()));
        int bakeSeconds = requireNonNullElse(settings.bakeSeconds(), BakeSettings.DEFAULT.seconds());
        boolean isProtected = Boolean.TRUE.equals(settings.protect());
        TuningBudgets defaults = TuningBudgets.DEFAULT;
        var budgets = requireNonNullElse(
                settings.tuning(),
                new EnvironmentSettingsResponse.Tuning(
                        defaults.changesPerHour(), defaults.applicationChangesPerHour(), defaults.changesInProgress()));
        return table.row("strategy", requireNonNullElse(settings.strategy(), "checked"))
                .row(
                        "vote-timeout",
                        requireNonNullElse(settings.voteSeconds(), DeliveryDefaults.DEFAULT.voteSeconds()) + " s")
                .row("restart", Boolean.TRUE.equals(settings.restart()))
                .row(
                        "bake-time",
                        bakeSeconds == 0
                                ? "off"
                                : bakeSeconds % 60 == 0 ? bakeSeconds / 60 + " min" : bakeSeconds + " s")
                .row("bake-undo", isProtected || Boolean.TRUE.equals(settings.bakeUndo()))
                .row("protect", isProtected)
                .row("keep-releases", settings.keepReleases() == 0 ? "all" : settings.keepReleases())
                .row("keep-days", settings.keepDays())
                .row("tuning-per-hour", budgets.changesPerHour())
                .row("tuning-per-app-hour", budgets.applicationChangesPerHour())
                .row("tuning-in-progress", budgets.changesInProgress());
    }

    private static void addEach(Table table, String setting, List<String> values) {
        if (values.isEmpty()) table.row(setting, "-");
        values.forEach(value -> table.row(setting, value));
    }
}
