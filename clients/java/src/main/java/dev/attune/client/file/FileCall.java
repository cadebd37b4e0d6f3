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
        // The conflict may be with an earlier attempt of this same call, which replaced the base release.
        boolean open = code == ErrorCode.CONFLICT && wasRepeated();
        completeExceptionally(
                open
                        ? new AttuneException(
                                ErrorCode.OUTCOME_UNKNOWN,
                                "the file has changed, possibly by an earlier attempt of this call; " + message)
                        : new AttuneException(code, message));
    }
}
