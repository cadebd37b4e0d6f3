package dev.attune.storage.revisions;

import java.nio.ByteBuffer;
import org.h2.mvstore.DataUtils;
import org.h2.mvstore.WriteBuffer;
import org.h2.mvstore.type.BasicDataType;

/** Serializes positions in a page: each revision as a delta from the previous one, then the number within it. */
final class RecordPositionType extends BasicDataType<RecordPosition> {
    private static final int MEMORY_BYTES = 32;

    @Override
    public int compare(RecordPosition a, RecordPosition b) {
        return a.compareTo(b);
    }

    @Override
    public int getMemory(RecordPosition place) {
        return MEMORY_BYTES;
    }

    /** With estimates, removing a small record would subtract the average size of the records in its page. */
    @Override
    public boolean isMemoryEstimationAllowed() {
        return false;
    }

    @Override
    public RecordPosition[] createStorage(int size) {
        return new RecordPosition[size];
    }

    @Override
    public void write(WriteBuffer target, RecordPosition place) {
        target.putVarLong(place.revision()).putVarInt(place.sub());
    }

    @Override
    public RecordPosition read(ByteBuffer source) {
        return new RecordPosition(DataUtils.readVarLong(source), DataUtils.readVarInt(source));
    }

    @Override
    public void write(WriteBuffer target, Object storage, int count) {
        RecordPosition[] places = (RecordPosition[]) storage;
        long previous = 0;
        for (int i = 0; i < count; i++) {
            target.putVarLong(places[i].revision() - previous).putVarInt(places[i].sub());
            previous = places[i].revision();
        }
    }

    @Override
    public void read(ByteBuffer source, Object storage, int count) {
        RecordPosition[] places = (RecordPosition[]) storage;
        long previous = 0;
        for (int i = 0; i < count; i++) {
            previous += DataUtils.readVarLong(source);
            places[i] = new RecordPosition(previous, DataUtils.readVarInt(source));
        }
    }
}
