package dev.attune.services.notify.channel;

import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.services.notify.event.EventType;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The kinds of receivers. */
public enum ChannelType {
    /** Any HTTP server; requests are signed as the Standard Webhooks specification describes. */
    WEBHOOK(0, true),
    /** A Slack incoming webhook, which accepts one message per second. */
    SLACK(1_000, false),
    /** A Teams workflow or connector. A workflow accepts messages faster, but posts only 25 in 5 minutes. */
    TEAMS(12_100, false),
    /** A DingTalk custom robot, which is blocked for 10 minutes after more than 20 messages in a minute. */
    DINGTALK(3_200, true),
    /** A Feishu or Lark custom bot, which accepts 100 messages per minute. */
    FEISHU(700, true),
    /** A WeCom group robot, which accepts 20 messages per minute. */
    WECOM(3_200, false),
    /** The {@code busrefresh} actuator endpoint of Spring Cloud Bus. */
    SPRING_CLOUD_BUS(0, false);

    private final long intervalMillis;
    private final boolean signs;

    ChannelType(long intervalMillis, boolean signs) {
        this.intervalMillis = intervalMillis;
        this.signs = signs;
    }

    /** Returns the pause between two messages that keeps a channel within the receiver's rate limit. */
    public long intervalMillis() {
        return intervalMillis;
    }

    /** Returns whether people read the messages. */
    public boolean isChat() {
        return this != WEBHOOK && this != SPRING_CLOUD_BUS;
    }

    /** Returns whether the receiver can verify a signature. */
    public boolean signs() {
        return signs;
    }

    /** Returns the name in the API. */
    public String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Returns the events of a channel that names none. */
    public List<String> defaultEvents() {
        return this == SPRING_CLOUD_BUS
                ? List.of(EventType.RELEASE.word(), EventType.CANARY.word())
                : EventType.words().stream()
                        .filter(each -> !each.equals(EventType.PROBLEM.word()))
                        .toList();
    }

    /** Parses a name of the API. Fails with {@code INVALID_ARGUMENT}. */
    public static ChannelType parse(String word) {
        for (ChannelType type : values()) if (type.word().equalsIgnoreCase(word)) return type;
        String all = Stream.of(values()).map(ChannelType::word).collect(Collectors.joining(", "));
        throw new AttuneException(
                ErrorCode.INVALID_ARGUMENT, "type: missing or unknown (expected: one of " + all + ")");
    }
}
