package dev.attune.services.notify;

import dev.attune.config.format.SecretSyntax;
import dev.attune.services.base.audit.SettingsDiff;
import dev.attune.services.files.secrets.Secrets;
import dev.attune.services.notify.channel.Channel;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Describes an edit of a channel for the audit log. Of its URL and its signing key, it says only whether they changed. */
final class ChannelDiff {
    private static final Fields ABSENT = new Fields("", "", "", "", List.of(), List.of(), null);

    private ChannelDiff() {}

    record Fields(
            String type,
            String destination,
            String url,
            String signingKey,
            List<String> events,
            List<String> applications,
            @Nullable String consoleUrl) {}

    /** Returns the changed fields. Pass null for a channel that does not exist. */
    static String describe(@Nullable Channel before, @Nullable Channel after, Secrets secrets) {
        return SettingsDiff.describe(toFields(before, before, secrets), toFields(after, before, secrets));
    }

    private static Fields toFields(@Nullable Channel channel, @Nullable Channel before, Secrets secrets) {
        if (channel == null) return ABSENT;
        Function<Function<Channel, String>, String> hide = secret -> {
            if (secret.apply(channel).isEmpty()) return "";
            return before != null && channel.isSameSecret(secrets, secret.apply(channel), secret.apply(before))
                    ? SecretSyntax.MASK
                    : "new";
        };
        return new Fields(
                channel.type(),
                channel.destination(),
                hide.apply(Channel::encryptedUrl),
                hide.apply(Channel::encryptedKey),
                channel.events(),
                channel.applications(),
                channel.consoleUrl());
    }
}
