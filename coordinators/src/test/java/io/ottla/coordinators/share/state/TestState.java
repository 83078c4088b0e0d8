package io.ottla.coordinators.share.state;

import io.ottla.coordinators.runtime.state.Answer;
import io.ottla.coordinators.runtime.state.Moment;
import io.ottla.coordinators.runtime.state.Outcome;
import io.ottla.coordinators.share.StateRecordCodec;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;

/** A share coordinator's entity whose records are committed at once. */
public final class TestState {
    /** The share partition that it stores. */
    public static final SharePartitionId ID = new SharePartitionId("work:ers", new Uuid(1, 2), 3);

    private static final Moment NOW = new Moment(1_000, 1);

    final List<SharePartitionId> reminders = new ArrayList<>();
    private final ShareState entity = new ShareState(ID, topic -> true, reminders::add);
    private final Map<ByteBuffer, byte[]> compacted = new LinkedHashMap<>();
    private int records;
    private long bytes;

    /** Decides a request. */
    public StateAnswer call(StateRequest request) {
        List<StateAnswer> answers = new ArrayList<>();
        Outcome outcome = entity.decide(new StateCommand.Call(request, answers::add), NOW);
        outcome.records()
                .forEach(record ->
                        append(ByteBuffer.wrap(StateRecordCodec.key(record)), StateRecordCodec.value(record)));
        records += outcome.records().size();
        outcome.answers().forEach(Answer::give);
        return answers.get(0);
    }

    private void append(ByteBuffer key, byte[] value) {
        compacted.remove(key);
        if (value != null) {
            compacted.put(key, value);
        }
        bytes += MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(key.array(), value))
                .sizeInBytes();
        entity.replay(StateRecordCodec.read(key, value == null ? null : ByteBuffer.wrap(value))
                .orElseThrow());
    }

    /** The next coordinator, which replays only the last record of each key. */
    public TestState afterCompaction() {
        TestState next = new TestState();
        compacted.forEach(next::append);
        return next;
    }

    /** The size of its log, with a batch for each record. */
    public long bytes() {
        return bytes;
    }

    /** Lets the time pass until so long after the calls. */
    void after(long ms) {
        if (entity.nextDeadlineMs() <= NOW.steadyMs() + ms) {
            entity.onTime(new Moment(NOW.wallMs() + ms, NOW.steadyMs() + ms));
        }
    }

    /** What is stored. */
    public StoredState stored() {
        return call(new StateRequest.Summarize(ID)).state();
    }

    /** How many records it has written. */
    int records() {
        return records;
    }
}
