package dev.attune.spring.bind;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.BindException;
import org.springframework.boot.context.properties.bind.validation.BindValidationException;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.validation.FieldError;
import org.springframework.validation.ObjectError;

/** Describes a binding or validation failure in one line, for the person who made the release. */
public final class BindFailureFormatter {
    private BindFailureFormatter() {}

    /** Returns the key, if the failure names one, and the root cause. */
    @SuppressWarnings("ReferenceEquality")
    public static String describe(Throwable failure) {
        BindValidationException validation = find(failure, BindValidationException.class);
        if (validation != null)
            return String.join(
                    "; ",
                    describe(
                            validation.getValidationErrors().getName(),
                            validation.getValidationErrors().getAllErrors()));
        Throwable root = failure;
        while (root.getCause() != null && root.getCause() != root) root = root.getCause();
        String message = root.getMessage();
        if (message == null || message.isEmpty()) message = root.getClass().getName();
        BindException bind = find(failure, BindException.class);
        return bind == null ? message : bind.getName() + ": " + message;
    }

    /** Returns one message for each violated constraint of the object at {@code prefix}. */
    static List<String> describe(ConfigurationPropertyName prefix, List<ObjectError> errors) {
        List<String> messages = new ArrayList<>();
        for (ObjectError error : errors) {
            String subject = error instanceof FieldError field
                    ? prefix + "." + field.getField() + ": " + describeValue(field.getRejectedValue())
                    : prefix.toString();
            messages.add(subject + " (expected: "
                    + Objects.toString(
                            error.getDefaultMessage(), "no validation error, but got the code " + error.getCode())
                    + ")");
        }
        return messages;
    }

    private static String describeValue(@Nullable Object value) {
        return value instanceof Object[] elements ? Arrays.toString(elements) : String.valueOf(value);
    }

    private static <T extends Throwable> @Nullable T find(Throwable failure, Class<T> type) {
        for (Throwable each = failure; each != null; each = each.getCause())
            if (type.isInstance(each)) return type.cast(each);
        return null;
    }
}
