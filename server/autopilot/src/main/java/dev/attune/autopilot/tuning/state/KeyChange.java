package dev.attune.autopilot.tuning.state;

import dev.attune.model.config.Release;
import dev.attune.services.write.edits.FileEdit;
import java.util.List;

/**
 * A change of a key.
 *
 * @param decisions the numbers of the decisions that it applies or rolls back, newest last
 * @param file the current file that contains the key
 * @param from the current value
 * @param reason the explanation, as one sentence
 */
public record KeyChange(List<Long> decisions, TargetFile file, String key, String from, String to, String reason) {
    public long decision() {
        return decisions.get(decisions.size() - 1);
    }

    /** Returns the edit that sets the new value. */
    public FileEdit item() {
        return new FileEdit.PutEncrypted(
                file.file(), file.release(), file.with(key, to).text());
    }

    /** Returns the reason, truncated for use as the release message. */
    public String message() {
        int most = Release.MESSAGE_LENGTH_MAX / 2;
        return reason.length() <= most ? reason : reason.substring(0, most);
    }
}
