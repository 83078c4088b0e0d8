package io.ottla.streams.task;

import io.ottla.streams.topology.Durations;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.streams.errors.StreamsException;
import org.apache.kafka.streams.processor.Cancellable;
import org.apache.kafka.streams.processor.PunctuationType;
import org.apache.kafka.streams.processor.Punctuator;
import org.apache.kafka.streams.processor.RecordContext;
import org.apache.kafka.streams.processor.StateStore;
import org.apache.kafka.streams.processor.api.FixedKeyProcessorContext;
import org.apache.kafka.streams.processor.api.FixedKeyRecord;
import org.apache.kafka.streams.processor.api.ProcessorContext;
import org.apache.kafka.streams.processor.api.Record;
import org.apache.kafka.streams.processor.api.RecordMetadata;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The context of one node. It calls its children directly, so the task tracks no current node. */
public final class NodeContext extends BaseContext
        implements ProcessorContext<Object, Object>, FixedKeyProcessorContext<Object, Object> {
    private static final Logger LOG = LoggerFactory.getLogger(NodeContext.class);

    private final TaskContext task;
    private final String name;
    private final Set<String> stores;
    private Receiver[] children = {};

    NodeContext(TaskContext task, String name, Set<String> stores) {
        super(task);
        this.task = task;
        this.name = name;
        this.stores = stores;
    }

    /** The task of this node. */
    public TaskContext task() {
        return task;
    }

    /** The name of this node in the topology. */
    public String name() {
        return name;
    }

    boolean terminal() {
        return children.length == 0;
    }

    void addChild(Receiver child) {
        children = Arrays.copyOf(children, children.length + 1);
        children[children.length - 1] = child;
    }

    @Override
    public <K, V> void forward(Record<K, V> record) {
        forward(record, null);
    }

    @Override
    public <K, V> void forward(FixedKeyRecord<K, V> record) {
        forward(record, null);
    }

    @Override
    public <K, V> void forward(FixedKeyRecord<K, V> record, @Nullable String child) {
        forward(new Record<>(record.key(), record.value(), record.timestamp(), record.headers()), child);
    }

    @SuppressWarnings("unchecked") // The topology is untyped once it is built.
    @Override
    public <K, V> void forward(Record<K, V> record, @Nullable String childName) {
        RecordContext previous = task.current;
        if (previous == null) {
            task.worker.claim();
            task.current = Origin.at(record.timestamp());
        } else if (previous.timestamp() != record.timestamp()
                || !previous.headers().equals(record.headers())) {
            task.current = Origin.of(previous, record.timestamp(), record.headers());
        }
        try {
            if (childName != null) {
                child(childName).receive((Record<Object, Object>) record);
                return;
            }
            for (Receiver child : children) {
                child.receive((Record<Object, Object>) record);
            }
        } finally {
            task.current = previous;
        }
    }

    private Receiver child(String childName) {
        for (Receiver child : children) {
            if (child.name().equals(childName)) {
                return child;
            }
        }
        throw new StreamsException("Processor " + name + " has no child " + childName);
    }

    @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"}) // Kafka's signature.
    @Override
    public <S extends StateStore> S getStateStore(String store) {
        StateStore found =
                stores.contains(store) || task.topology.global() ? task.stores.get(store) : host.globalStore(store);
        if (found == null) {
            throw new StreamsException("Processor " + name + " has no access to StateStore " + store
                    + "; connect the store to the processor");
        }
        return (S) found;
    }

    @Override
    public Cancellable schedule(Duration interval, PunctuationType type, Punctuator action) {
        return schedule(null, interval, type, action);
    }

    @Override
    public Cancellable schedule(@Nullable Instant start, Duration interval, PunctuationType type, Punctuator action) {
        long ms = Durations.atLeast(1, interval, "interval");
        if (task.topology.global()) {
            LOG.warn("Processor {} updates a global store, so its punctuator is never called", name);
        }
        boolean stream = type == PunctuationType.STREAM_TIME;
        long first = stream ? 0 : currentSystemTimeMs() + ms;
        return (stream ? task.byStreamTime : task.byWallClock)
                .add(
                        start == null ? first : start.toEpochMilli(),
                        ms,
                        now -> task.runWith(Origin.at(now), () -> {
                            try {
                                action.punctuate(now);
                            } catch (Exception e) {
                                task.failures.processing(name, null, e);
                            }
                        }));
    }

    @Override
    public void commit() {
        task.commitRequested = true;
    }

    @Override
    public long currentStreamTimeMs() {
        return task.streamTime;
    }

    @Override
    public Optional<RecordMetadata> recordMetadata() {
        return task.recordMetadata();
    }
}
