package dev.attune.model.rollout;

import java.util.Optional;

/** The fields of an {@link Answer} in one sentence. Stored rollouts and HTTP participants depend on its prefixes. */
record AnswerSentence(String detail, boolean abstains, String baseline, String unchecked) {

    private static final String ABSTAINS = "abstains: ";
    private static final String BASELINE = "before the restart: ";
    private static final String UNCHECKED = "not checked: ";

    static AnswerSentence parse(Answer.Kind kind, String text) {
        if (kind == Answer.Kind.REJECTED || kind == Answer.Kind.FAILED) return new AnswerSentence(text, false, "", "");
        return findAbstention(text)
                .map(cause -> new AnswerSentence(cause, true, "", ""))
                .or(() -> findBaseline(text).map(health -> new AnswerSentence("", false, health, "")))
                .orElseGet(() -> new AnswerSentence(
                        withoutUnchecked(text), false, "", findUnchecked(text).orElse("")));
    }

    String format() {
        if (!baseline.isEmpty()) return BASELINE + baseline;
        String start = abstains ? ABSTAINS + detail : detail;
        return unchecked.isEmpty() ? start : (start + " " + UNCHECKED + unchecked).strip();
    }

    static Optional<String> findAbstention(String text) {
        return text.startsWith(ABSTAINS) ? Optional.of(text.substring(ABSTAINS.length())) : Optional.empty();
    }

    static Optional<String> findBaseline(String text) {
        return text.startsWith(BASELINE) ? Optional.of(text.substring(BASELINE.length())) : Optional.empty();
    }

    static Optional<String> findUnchecked(String text) {
        int start = text.indexOf(UNCHECKED);
        return start < 0 ? Optional.empty() : Optional.of(text.substring(start + UNCHECKED.length()));
    }

    static String withoutUnchecked(String text) {
        int start = text.indexOf(UNCHECKED);
        return start < 0 ? text : text.substring(0, start).strip();
    }
}
