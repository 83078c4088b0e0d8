package org.apache.kafka.streams.processor;

import io.ottla.streams.testing.CapturedSchedule;
import io.ottla.streams.testing.MockContext;
import io.ottla.streams.topology.Durations;
import java.io.File;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.streams.KeyValue;

/** A context that records what a transformer under test does. Processors use the one in {@code processor.api}. */
@Deprecated
public class MockProcessorContext extends MockContext implements ProcessorContext {
    private final List<CapturedForward> forwards = new ArrayList<>();
    private final List<CapturedPunctuator> punctuators = new ArrayList<>();
    private String topic;
    private Integer partition;
    private Long offset;
    private Long timestamp;
    private Headers headers;

    /** A pair that the processor forwarded; a null child stands for all. */
    @SuppressWarnings("rawtypes") // Existing tests assign the pair to a KeyValue of their own types.
    public record CapturedForward(KeyValue keyValue, String childName, long timestamp, Headers headers) {}

    /** A punctuation that the processor scheduled. */
    public static final class CapturedPunctuator extends CapturedSchedule {
        private CapturedPunctuator(Instant start, long intervalMs, PunctuationType type, Punctuator action) {
            super(start, Duration.ofMillis(intervalMs), type, action);
        }

        public long getIntervalMs() {
            return getInterval().toMillis();
        }
    }

    public MockProcessorContext() {
        this(new Properties());
    }

    public MockProcessorContext(Properties config) {
        this(config, new TaskId(0, 0), null);
    }

    public MockProcessorContext(Properties config, TaskId id, File directory) {
        super(config, id, directory);
    }

    public void setRecordMetadata(String topic, int partition, long offset, Headers headers, long timestamp) {
        setTopic(topic);
        setPartition(partition);
        setOffset(offset);
        setHeaders(headers);
        setRecordTimestamp(timestamp);
    }

    public void setTopic(String topic) {
        this.topic = topic;
    }

    @Override
    public String topic() {
        return requireSet(topic, "setTopic");
    }

    public void setPartition(int partition) {
        this.partition = partition;
    }

    @Override
    public int partition() {
        return requireSet(partition, "setPartition");
    }

    public void setOffset(long offset) {
        this.offset = offset;
    }

    @Override
    public long offset() {
        return requireSet(offset, "setOffset");
    }

    public void setRecordTimestamp(long timestamp) {
        this.timestamp = timestamp;
    }

    @Override
    public long timestamp() {
        return requireSet(timestamp, "setRecordTimestamp");
    }

    public void setHeaders(Headers headers) {
        this.headers = headers;
    }

    @Override
    public Headers headers() {
        return headers;
    }

    @Override
    public void register(StateStore store, StateRestoreCallback callback) {
        addStateStore(store);
    }

    @Override
    public <K, V> void forward(K key, V value) {
        forward(key, value, To.all());
    }

    @Override
    public <K, V> void forward(K key, V value, To to) {
        long time = to.timestamp == -1 && timestamp != null ? timestamp : to.timestamp;
        forwards.add(new CapturedForward(KeyValue.pair(key, value), to.childName, time, headers));
    }

    public List<CapturedForward> forwarded() {
        return new ArrayList<>(forwards);
    }

    public List<CapturedForward> forwarded(String child) {
        List<CapturedForward> list = forwarded();
        list.removeIf(
                forward -> forward.childName() != null && !forward.childName().equals(child));
        return list;
    }

    public void resetForwards() {
        forwards.clear();
    }

    @Override
    public Cancellable schedule(Duration interval, PunctuationType type, Punctuator action) {
        return schedule(null, interval, type, action);
    }

    @Override
    public Cancellable schedule(Instant start, Duration interval, PunctuationType type, Punctuator action) {
        var captured = new CapturedPunctuator(start, Durations.atLeast(1, interval, "interval"), type, action);
        punctuators.add(captured);
        return captured::cancel;
    }

    public List<CapturedPunctuator> scheduledPunctuators() {
        return new ArrayList<>(punctuators);
    }
}
