package dev.attune.services.notify.channel;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import dev.attune.http.Json;
import dev.attune.model.Bytes;
import dev.attune.services.notify.event.Notification;
import java.net.URI;
import java.net.URLEncoder;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Builds the request that each kind of receiver expects. Chat messages use the plain-text element of each product. */
public final class RequestFormats {
    private static final int SLACK_TEXT_MAX = 3000;

    private RequestFormats() {}

    private record SlackMessage(
            String text,
            boolean mrkdwn,
            @JsonProperty("unfurl_links") boolean unfurlLinks,
            @JsonProperty("unfurl_media") boolean unfurlMedia,
            List<SlackSection> blocks) {}

    private record SlackSection(String type, SlackText text) {}

    @JsonInclude(JsonInclude.Include.NON_NULL)
    private record SlackText(
            String type, String text, @Nullable Boolean emoji) {}

    private record TeamsMessage(String type, List<TeamsAttachment> attachments) {}

    private record TeamsAttachment(String contentType, AdaptiveCard content) {}

    private record AdaptiveCard(
            @JsonProperty("$schema") String schema, String type, String version, List<RichTextBlock> body) {}

    private record RichTextBlock(String type, List<TextRun> inlines) {}

    private record TextRun(String type, String text) {}

    private record RobotMessage(String msgtype, RobotText text) {}

    private record RobotText(String content) {}

    @JsonInclude(JsonInclude.Include.NON_NULL)
    private record FeishuMessage(
            @Nullable String timestamp,
            @Nullable String sign,
            @JsonProperty("msg_type") String type,
            FeishuCard card) {}

    private record FeishuCard(List<FeishuElement> elements) {}

    private record FeishuElement(String tag, FeishuText text) {}

    private record FeishuText(String tag, String content) {}

    /** Returns the request of an attempt. Signatures include the time, so each attempt needs a new request. */
    public static OutgoingRequest build(Receiver receiver, Notification notification, Instant now) {
        String plain = ChatText.render(notification);
        String text = notification.link() == null ? plain : plain + "\n" + notification.link();
        return switch (receiver.type()) {
            case WEBHOOK -> buildWebhook(receiver, notification, now);
            case SLACK -> post(receiver.url(), buildSlack(plain, notification.link()));
            case TEAMS -> post(receiver.url(), buildTeams(text));
            case DINGTALK -> post(signDingTalk(receiver, now), new RobotMessage("text", new RobotText(text)));
            case FEISHU -> post(receiver.url(), buildFeishu(text, receiver.signingKey(), now));
            case WECOM -> post(receiver.url(), new RobotMessage("text", new RobotText(text)));
            case SPRING_CLOUD_BUS -> post(receiver.url(), Map.of());
        };
    }

    private static OutgoingRequest buildWebhook(Receiver receiver, Notification notification, Instant now) {
        Bytes body = Json.write(notification);
        long seconds = now.getEpochSecond();
        Map<String, String> headers = Map.of(
                "webhook-id", notification.id(),
                "webhook-timestamp", Long.toString(seconds),
                "webhook-signature", Signatures.signWebhook(receiver.signingKey(), notification.id(), seconds, body));
        return new OutgoingRequest(receiver.url(), headers, body);
    }

    /** Slack requires HTML entities in every text object. The top-level text appears in push notifications. */
    private static SlackMessage buildSlack(String text, @Nullable String link) {
        String escaped = text.replace("&", "&amp;").replace(">", "&gt;");
        if (escaped.length() > SLACK_TEXT_MAX)
            escaped = escaped.substring(0, SLACK_TEXT_MAX - 1).replaceFirst("(&[a-z]*|\\p{Cs})$", "") + "…";
        SlackSection section = new SlackSection("section", new SlackText("plain_text", escaped, false));
        List<SlackSection> blocks = new ArrayList<>(List.of(section));
        // Slack makes no links in plain text.
        if (link != null) blocks.add(new SlackSection("section", new SlackText("mrkdwn", "<" + link + ">", null)));
        return new SlackMessage(escaped, false, false, false, blocks);
    }

    /** A text run is the only text element of an Adaptive Card that is not Markdown. */
    private static TeamsMessage buildTeams(String text) {
        List<RichTextBlock> lines = text.lines()
                .map(line -> new RichTextBlock("RichTextBlock", List.of(new TextRun("TextRun", line))))
                .toList();
        AdaptiveCard card =
                new AdaptiveCard("http://adaptivecards.io/schemas/adaptive-card.json", "AdaptiveCard", "1.2", lines);
        return new TeamsMessage(
                "message", List.of(new TeamsAttachment("application/vnd.microsoft.card.adaptive", card)));
    }

    private static URI signDingTalk(Receiver receiver, Instant now) {
        URI url = receiver.url();
        if (receiver.signingKey().isEmpty()) return url;
        String signature = Signatures.signDingTalk(receiver.signingKey(), now.toEpochMilli());
        return URI.create(url.toString().replaceFirst("#.*", "") + (url.getRawQuery() == null ? "?" : "&")
                + "timestamp=" + now.toEpochMilli() + "&sign=" + URLEncoder.encode(signature, UTF_8));
    }

    /** Feishu's text messages interpret tags and Markdown styles, so the text is a plain-text element of a card. */
    private static FeishuMessage buildFeishu(String text, String key, Instant now) {
        FeishuCard card = new FeishuCard(List.of(new FeishuElement("div", new FeishuText("plain_text", text))));
        if (key.isEmpty()) return new FeishuMessage(null, null, "interactive", card);
        long seconds = now.getEpochSecond();
        return new FeishuMessage(Long.toString(seconds), Signatures.signFeishu(key, seconds), "interactive", card);
    }

    private static OutgoingRequest post(URI url, Object body) {
        return new OutgoingRequest(url, Map.of(), Json.write(body));
    }
}
