package dev.attune.e2e.campaign.writes;

import dev.attune.client.AttuneClient;
import dev.attune.client.file.FileRelease;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.config.Coordinate;
import dev.attune.simulator.outcome.RecordedWrite;
import dev.attune.simulator.outcome.WriteResponse;
import java.util.concurrent.ExecutionException;

/** Publishes whole files through the SDK, and records the outcomes. */
final class SdkWriter implements AutoCloseable {
    private final WorkloadContext context;
    private final EnvironmentLog log;
    private final AttuneClient client;

    SdkWriter(WorkloadContext context, EnvironmentLog log) {
        this.context = context;
        this.log = log;
        this.client = context.connectWriter();
    }

    /** Gives all keys of a file one value. */
    void publish(WorkloadFile file, String value) throws InterruptedException {
        long startMillis = context.nowMillis();
        WriteResponse response = send(file, value);
        log.add(new RecordedWrite(
                value,
                RecordedWrite.Mode.CHECKED,
                file.address(),
                file.fill(value),
                startMillis,
                context.nowMillis(),
                response));
    }

    private WriteResponse send(WorkloadFile file, String value) throws InterruptedException {
        Coordinate address =
                new Coordinate(log.environment(), file.application(), Coordinate.DEFAULT_CLUSTER, file.fileName());
        try {
            FileRelease done = client.files()
                    .publish(address, Bytes.utf8(file.toContent(value)), value)
                    .get();
            return WriteResponse.parseSuccess(
                    done.release().number(), "SDK: " + String.join("; ", done.warnings()), file.readers());
        } catch (ExecutionException e) {
            if (!(e.getCause() instanceof AttuneException failure)) throw new IllegalStateException(e);
            String detail = String.valueOf(failure.getMessage());
            return WriteResponse.parseFailure(
                    ResponseReader.classify(failure.code().name(), detail), "SDK: " + detail);
        }
    }

    @Override
    public void close() {
        client.close();
    }
}
