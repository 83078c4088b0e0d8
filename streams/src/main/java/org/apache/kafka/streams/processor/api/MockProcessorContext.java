package org.apache.kafka.streams.processor.api;

import io.ottla.streams.task.Origin;
import io.ottla.streams.testing.CapturedSchedule;
import io.ottla.streams.testing.MockContext;
import java.io.File;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.streams.processor.Cancellable;
import org.apache.kafka.streams.processor.PunctuationType;
import org.apache.kafka.streams.processor.Punctuator;
import org.apache.kafka.streams.processor.TaskId;

/** A context that records what a processor under test does. */
public class MockProcessorContext<KForward, VForward> extends MockContext
        implements ProcessorContext<KForward, VForward> {
    private final List<CapturedForward<? extends KForward, ? extends VForward>> forwards = new ArrayList<>();
    private final List<CapturedPunctuator> punctuators = new ArrayList<>();
    private RecordMetadata metadata;

    /** A record that the processor forwarded, to one child or to all. */
    public record CapturedForward<K, V>(Record<K, V> record, Optional<String> childName) {
        public CapturedForward(Record<K, V> record) {
            this(record, Optional.empty());
        }
    }

    /** A punctuation that the processor scheduled. */
    public static final class CapturedPunctuator extends CapturedSchedule {
        private CapturedPunctuator(Instant start, Duration interval, PunctuationType type, Punctuator action) {
            super(start, interval, type, action);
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

    @Override
    public <K extends KForward, V extends VForward> void forward(Record<K, V> record) {
        forward(record, null);
    }

    @Override
    public <K extends KForward, V extends VForward> void forward(Record<K, V> record, String child) {
        forwards.add(new CapturedForward<>(record, Optional.ofNullable(child)));
    }

    public List<CapturedForward<? extends KForward, ? extends VForward>> forwarded() {
        return new ArrayList<>(forwards);
    }

    public List<CapturedForward<? extends KForward, ? extends VForward>> forwarded(String child) {
        var list = forwarded();
        list.removeIf(forward -> !forward.childName().orElse(child).equals(child));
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
        var captured = new CapturedPunctuator(start, interval, type, action);
        punctuators.add(captured);
        return captured::cancel;
    }

    public List<CapturedPunctuator> scheduledPunctuators() {
        return new ArrayList<>(punctuators);
    }

    @Override
    public Optional<RecordMetadata> recordMetadata() {
        return Optional.ofNullable(metadata);
    }

    public void setRecordMetadata(String topic, int partition, long offset) {
        metadata = new Origin(topic, partition, offset, 0, new RecordHeaders(), null, null);
    }
}
