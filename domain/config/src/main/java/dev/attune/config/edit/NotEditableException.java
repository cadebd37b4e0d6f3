package dev.attune.config.edit;

import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;

/** A key cannot be edited as requested. The message gives the reason and never a value. */
final class NotEditableException extends AttuneException {
    NotEditableException(String key, String reason) {
        super(ErrorCode.FAILED_PRECONDITION, "key: " + shorten(key) + " " + reason);
    }

    static String shorten(String key) {
        return key.length() <= 80 ? key : key.substring(0, 80) + "…";
    }
}
