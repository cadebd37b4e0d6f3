package dev.attune.signals.series;

import com.google.re2j.Pattern;
import dev.attune.model.text.RegexSize;
import java.lang.ref.SoftReference;
import org.jspecify.annotations.Nullable;

/**
 * A regular expression for label values. The compiled form can be 20,000 times as large as the text, and policies and queries retain many
 * patterns. The garbage collector may therefore drop the compiled form. Thread-safe.
 */
public final class LabelPattern {
    private final String text;
    private final long size;
    private volatile SoftReference<Pattern> compiled;

    /** Fails with {@code PatternSyntaxException} if the text is invalid. */
    LabelPattern(String text) {
        this.text = text;
        this.size = RegexSize.estimate(text);
        this.compiled = new SoftReference<>(Pattern.compile(text));
    }

    long estimateCompileCost() {
        return RegexSize.estimateCompileCost(text);
    }

    /** Returns the most steps that a match against the value can take. */
    long estimateMatchCost(String value) {
        return size * (value.length() + 1);
    }

    boolean matches(String value) {
        Pattern pattern = compiled.get();
        if (pattern == null) {
            pattern = Pattern.compile(text);
            compiled = new SoftReference<>(pattern);
        }
        return pattern.matches(value);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof LabelPattern that && text.equals(that.text);
    }

    @Override
    public int hashCode() {
        return text.hashCode();
    }
}
