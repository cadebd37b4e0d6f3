package dev.attune.http;

import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The value of an {@code If-Match} or {@code If-None-Match} header (RFC 9110, 13.1).
 *
 * @param any whether the value is {@code *}, which matches anything that exists
 * @param tags empty if {@code any} is set
 */
public record EntityTags(boolean any, List<Tag> tags) {
    // Accepts an unquoted number, because people type that. A quoted tag may contain commas.
    private static final Pattern ELEMENT = Pattern.compile("\\s*(?:(W/)?\"([^\"]*)\"|([0-9]+))\\s*(?:,|$)");

    /** @param weak whether the tag has the prefix {@code W/}: the content is equivalent, but its bytes may differ */
    public record Tag(String text, boolean weak) {}

    public EntityTags {
        tags = List.copyOf(tags);
    }

    static EntityTags parse(String field) {
        String text = field.strip();
        if (text.equals("*")) return new EntityTags(true, List.of());
        List<Tag> tags = new ArrayList<>();
        Matcher element = ELEMENT.matcher(text);
        int at = 0;
        while (at < text.length() && element.find(at) && element.start() == at) {
            String quoted = element.group(2);
            tags.add(new Tag(quoted != null ? quoted : element.group(3), element.group(1) != null));
            at = element.end();
        }
        if (tags.isEmpty() || at < text.length())
            throw new AttuneException(
                    ErrorCode.INVALID_ARGUMENT,
                    "If-Match, If-None-Match: not understood (expected: * or the ETag of an answer, several with commas"
                            + " between)");
        return new EntityTags(false, tags);
    }

    /** Returns the number if the value is a single strong, numeric tag. */
    public OptionalLong onlyNumber() {
        if (tags.size() != 1 || tags.get(0).weak() || !tags.get(0).text().matches("[0-9]{1,18}"))
            return OptionalLong.empty();
        return OptionalLong.of(Long.parseLong(tags.get(0).text()));
    }

    /** Returns whether a tag matches by the strong comparison of {@code If-Match}. A weak tag never does. */
    public boolean matchesStrongly(String current) {
        return any || tags.stream().anyMatch(each -> !each.weak() && each.text().equals(current));
    }

    /** Returns whether a tag matches by the weak comparison of {@code If-None-Match}. */
    public boolean matchesWeakly(String current) {
        return any || tags.stream().anyMatch(each -> each.text().equals(current));
    }

    /** Applies the preconditions of a read: returns the reply or a 304, or fails with {@code FAILED_PRECONDITION}. */
    static Reply condition(Request request, Reply reply) {
        Optional<String> header = reply.header("ETag");
        if (header.isEmpty()
                || reply.status() != 200
                || !request.route().method().equals("GET")) return reply;
        String current = parse(header.get()).tags().get(0).text();
        if (request.ifMatch().filter(each -> !each.matchesStrongly(current)).isPresent())
            throw new AttuneException(
                    ErrorCode.FAILED_PRECONDITION, "If-Match: it is \"" + current + "\" by now, which is not named");
        boolean known = request.ifNoneMatch()
                .filter(each -> each.matchesWeakly(current))
                .isPresent();
        return known ? reply.notModified() : reply;
    }
}
