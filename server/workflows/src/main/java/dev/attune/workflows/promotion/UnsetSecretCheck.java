package dev.attune.workflows.promotion;

import dev.attune.api.promotion.PromoteResponse;
import dev.attune.api.warnings.WarningCode;
import dev.attune.http.Accidents;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;

/** Refuses a promotion that would leave a new secret without a value, and names the commands that set the values. */
final class UnsetSecretCheck {
    private static final int COMMANDS_MAX = 20;

    private UnsetSecretCheck() {}

    /** @param reviewed returns whether the target requires approvals */
    static void check(PromotionPlan plan, BooleanSupplier reviewed) {
        if (plan.files().stream().allMatch(each -> each.unsetSecrets().isEmpty())) return;
        String source = reviewed.getAsBoolean() ? " --secret -f - --submit" : " --secret -f -";
        List<String> commands = new ArrayList<>();
        boolean setFirst = true;
        for (FileComparison.Plan each : plan.files()) {
            PromoteResponse.File file = each.description();
            String address = String.join("/", plan.scope().to(), file.application(), file.cluster(), file.file());
            for (String name : each.unsetSecrets()) {
                boolean isKey = file.keys().stream()
                        .anyMatch(key -> key.key().equals(name) && key.profile().isEmpty());
                // A part of a new file, list or flag would be released alone.
                setFirst &= isKey
                        && file.targetRelease() > 0
                        && FileHistory.toUnit(file.file(), name).equals(name);
                if (isKey) commands.add("attune set " + address + " " + PromotionPlan.quote(name) + source);
                else if (name.equals(file.file())) commands.add("attune put " + address + source);
                else commands.add("attune edit " + address + " # " + name);
            }
        }
        String advice = String.join("; ", commands.subList(0, Math.min(commands.size(), COMMANDS_MAX)));
        Accidents.refuse(
                WarningCode.SECRET_EMPTY,
                setFirst
                        ? "Nothing was promoted: a new secret would have no value. Set it first (" + advice + ")."
                        : "Nothing was promoted: a new secret would have no value. It can only be set afterwards ("
                                + advice + ").");
    }
}
