package dev.attune.client.file;

import dev.attune.client.session.Call;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.model.session.ClientFrame;
import dev.attune.model.session.ServerFrame;
import java.util.function.LongFunction;

/** A call whose response is a release. */
final class FileCall extends Call<FileRelease> {
    private final LongFunction<ClientFrame> frame;

    FileCall(boolean mutation, LongFunction<ClientFrame> frame, long timeoutNanos) {
        super(mutation, timeoutNanos);
        this.frame = frame;
    }

    @Override
    protected ClientFrame frame(long callId) {
        return frame.apply(callId);
    }

    @Override
    protected void answered(ServerFrame.Result result) {
        failed(ErrorCode.INTERNAL, "answered without a release");
    }

    @Override
    protected void released(ServerFrame.Released release) {
        complete(new FileRelease(release.release(), release.created(), release.revision(), release.warnings()));
    }

    @Override
    protected void failed(ErrorCode code, String message) {
        // Each attempt has its own outcome. An earlier one may have replaced the base release, or been rolled back.
        boolean open = wasRepeated() && (code == ErrorCode.CONFLICT || code == ErrorCode.FAILED_PRECONDITION);
        String cause = code == ErrorCode.CONFLICT
                ? "the file has changed, possibly by an earlier attempt of this call; "
                : "an earlier attempt of this call may have reached the instances; its retry failed: ";
        completeExceptionally(
                open
                        ? new AttuneException(ErrorCode.OUTCOME_UNKNOWN, cause + message)
                        : new AttuneException(code, message));
    }
}
