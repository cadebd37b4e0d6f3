package dev.attune.services.write.settings;

import static java.util.Objects.requireNonNullElse;

import dev.attune.api.ApiValues;
import dev.attune.api.settings.EnvironmentSettingsRequest;
import dev.attune.api.settings.EnvironmentSettingsResponse;
import dev.attune.api.settings.FileSettingsRequest;
import dev.attune.api.settings.FileSettingsResponse;
import dev.attune.api.settings.GuardSetting;
import dev.attune.config.settings.BakeSettings;
import dev.attune.config.settings.DeliveryDefaults;
import dev.attune.config.settings.EnvironmentSettings;
import dev.attune.config.settings.FileSettings;
import dev.attune.config.settings.ProtectionGuard;
import dev.attune.config.settings.TuningBudgets;
import dev.attune.config.settings.WriteStrategy;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Converts settings to and from the records of the REST API. An invalid request throws {@link IllegalArgumentException}. */
public final class SettingsJson {
    private static final int EMERGENCY_POLICIES_MAX = 256;

    private SettingsJson() {}

    public static FileSettingsResponse toResponse(FileSettings settings) {
        return new FileSettingsResponse(
                settings.shared(),
                settings.owner(),
                settings.tags(),
                settings.schema(),
                ApiValues.emptyToNull(settings.format()),
                ApiValues.emptyToNull(settings.environmentKeys()));
    }

    public static EnvironmentSettingsResponse toResponse(EnvironmentSettings settings) {
        var freezes = settings.freezes().stream()
                .map(each -> new EnvironmentSettingsResponse.Freeze(
                        Instant.ofEpochMilli(each.fromMillis()).toString(),
                        Instant.ofEpochMilli(each.toMillis()).toString(),
                        each.reason()))
                .toList();
        TuningBudgets budgets = settings.tuning();
        var tuning = budgets.equals(TuningBudgets.DEFAULT)
                ? null
                : new EnvironmentSettingsResponse.Tuning(
                        budgets.changesPerHour(), budgets.applicationChangesPerHour(), budgets.changesInProgress());
        DeliveryDefaults delivery = settings.delivery();
        WriteStrategy strategy = delivery.strategy();
        BakeSettings bake = settings.bakeOrDefault();
        return new EnvironmentSettingsResponse(
                settings.approvals(),
                freezes,
                settings.keepReleases(),
                settings.keepDays(),
                tuning,
                settings.restart() ? true : null,
                strategy == null ? null : strategy.word(),
                delivery.voteSeconds() == DeliveryDefaults.DEFAULT.voteSeconds() ? null : delivery.voteSeconds(),
                ApiValues.emptyToNull(settings.emergencyPolicies()),
                settings.applicationApprovals().isEmpty() ? null : settings.applicationApprovals(),
                bake.seconds() == BakeSettings.DEFAULT.seconds() ? null : bake.seconds(),
                bake.undo() ? true : null,
                delivery.protect() ? true : null,
                delivery.untestedKeys().isEmpty() ? null : delivery.untestedKeys(),
                ApiValues.emptyToNull(
                        delivery.guards().stream().map(SettingsJson::toResponse).toList()));
    }

    private static GuardSetting toResponse(ProtectionGuard guard) {
        return new GuardSetting(
                guard.application().equals(DeliveryDefaults.ALL_APPLICATIONS) ? null : guard.application(),
                guard.name(),
                guard.alert(),
                guard.promql(),
                guard.limit(),
                guard.lowerLimit() ? "down" : null);
    }

    /** Keeps the format and the environment-specific keys if the body has none. */
    public static FileSettings toSettings(FileSettingsRequest body, FileSettings current) {
        return new FileSettings(
                Boolean.TRUE.equals(body.shared()),
                body.owner(),
                body.tags(),
                body.schema(),
                Objects.requireNonNullElse(body.format(), current.format()),
                Objects.requireNonNullElse(body.environmentKeys(), current.environmentKeys()));
    }

    /**
     * Keeps the approvals of applications, the protection, its untested keys and guards, and the bake time if the body has none. Drops the stored
     * freezes that have ended. A new one stays, so that its author gets a warning.
     */
    static EnvironmentSettings toSettings(
            EnvironmentSettingsRequest body, EnvironmentSettings current, long nowMillis) {
        return new EnvironmentSettings(
                requireNonNullElse(body.approvals(), 0),
                ApiValues.orEmpty(body.freezes()).stream()
                        .map(SettingsJson::toFreeze)
                        .filter(each -> each.toMillis() > nowMillis
                                || !current.freezes().contains(each))
                        .toList(),
                requireNonNullElse(body.keepReleases(), 0),
                requireNonNullElse(body.keepDays(), 0),
                body.tuning() == null ? TuningBudgets.DEFAULT : toBudgets(body.tuning()),
                Boolean.TRUE.equals(body.restart()),
                new DeliveryDefaults(
                        body.strategy() == null ? null : WriteStrategy.parse(body.strategy()),
                        requireNonNullElse(body.voteSeconds(), DeliveryDefaults.DEFAULT.voteSeconds()),
                        requireNonNullElse(body.protect(), current.delivery().protect()),
                        requireNonNullElse(
                                body.untestedKeys(), current.delivery().untestedKeys()),
                        body.guards() == null
                                ? current.delivery().guards()
                                : body.guards().stream()
                                        .map(SettingsJson::toGuard)
                                        .toList()),
                toPolicyNames(ApiValues.orEmpty(body.emergencyPolicies())),
                requireNonNullElse(body.applicationApprovals(), current.applicationApprovals()),
                new BakeSettings(
                        requireNonNullElse(
                                body.bakeSeconds(), current.bakeOrDefault().seconds()),
                        requireNonNullElse(
                                body.bakeUndo(), current.bakeOrDefault().undo())));
    }

    private static ProtectionGuard toGuard(GuardSetting body) {
        String worse = requireNonNullElse(body.worse(), "up");
        if (!List.of("up", "down").contains(worse))
            throw new IllegalArgumentException("worse: " + worse + " (expected: up or down)");
        return new ProtectionGuard(
                requireNonNullElse(body.application(), DeliveryDefaults.ALL_APPLICATIONS),
                requireNonNullElse(body.name(), ""),
                body.alert(),
                body.promql(),
                body.limit(),
                worse.equals("down"));
    }

    private static List<String> toPolicyNames(List<String> names) {
        if (names.size() > EMERGENCY_POLICIES_MAX
                || !names.stream().allMatch(each -> each != null && each.matches("[^/\\s]{1,128}/[^/\\s]{1,128}")))
            throw new IllegalArgumentException("emergencyPolicies: malformed (expected: at most "
                    + EMERGENCY_POLICIES_MAX + " names such as orders/checkout-off)");
        return names;
    }

    private static TuningBudgets toBudgets(EnvironmentSettingsRequest.Tuning body) {
        TuningBudgets defaults = TuningBudgets.DEFAULT;
        return new TuningBudgets(
                requireNonNullElse(body.changesPerHour(), defaults.changesPerHour()),
                requireNonNullElse(body.applicationChangesPerHour(), defaults.applicationChangesPerHour()),
                requireNonNullElse(body.changesInProgress(), defaults.changesInProgress()));
    }

    private static EnvironmentSettings.Freeze toFreeze(EnvironmentSettingsRequest.Freeze body) {
        return new EnvironmentSettings.Freeze(
                parseTime("from", body.from()), parseTime("to", body.to()), requireNonNullElse(body.reason(), ""));
    }

    private static long parseTime(String field, @Nullable String text) {
        try {
            return Instant.parse(requireNonNullElse(text, "")).toEpochMilli();
        } catch (DateTimeParseException e) {
            throw new IllegalArgumentException(field + ": not a time (expected: as in 2026-12-24T18:00:00Z)", e);
        }
    }
}
