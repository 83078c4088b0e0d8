package io.ottla.http.rest.member;

import io.ottla.http.rest.format.RecordSize;
import io.ottla.http.rest.member.state.Interest;
import io.ottla.http.rest.member.state.MemberDescriptor;
import io.ottla.http.rest.settings.RestSettings;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.Metric;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.UnreleasedInstanceIdException;
import org.jspecify.annotations.Nullable;

/** The Kafka consumer of a member, created at first use, and the records that it has fetched ahead. Used by one thread. */
final class MemberFetcher implements ConsumerRebalanceListener {
    /** For each broker. A larger record batch is still fetched whole. */
    static final int FETCH_MAX_BYTES = 1 << 20;
    /** Held during a poll whose result has no known size yet. */
    private static final long POLL_RESERVE_BYTES = 4L * FETCH_MAX_BYTES;

    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration REJOIN_POLL = Duration.ofMillis(50);
    private static final int REJOIN_POLLS = 100;
    private static final long WORTH_RELEASING_BYTES = 128 << 10;

    private final RestSettings settings;
    private final ReadMemory memory;
    private final ReadMemory.Account held;
    private final Revocation revocation;
    private final Deque<ConsumerRecord<byte[], byte[]>> buffer = new ArrayDeque<>();
    /** Where a reopened consumer continues. */
    private final Map<TopicPartition, Long> resumeAt = new HashMap<>();

    private MemberDescriptor descriptor;
    private @Nullable Consumer<byte[], byte[]> consumer;
    private Optional<Metric> incoming = Optional.empty();
    private long incomingBytes;
    private long largestFetchBytes;
    private boolean mayHaveBacklog = true;

    /** Called when the member loses its position in partitions. */
    interface Revocation {
        void revoked(Collection<TopicPartition> partitions);
    }

    MemberFetcher(RestSettings settings, MemberDescriptor descriptor, ReadMemory memory, Revocation revocation) {
        this.settings = settings;
        this.descriptor = descriptor;
        this.memory = memory;
        this.held = memory.account();
        this.revocation = revocation;
    }

    MemberDescriptor descriptor() {
        return descriptor;
    }

    /** Partitions that the member keeps continue with the first record that was not given out. */
    void want(MemberDescriptor next) {
        descriptor = next;
        if (consumer != null) {
            seek(firstBuffered());
            subscribe(consumer());
        }
    }

    /** The next record, or null if none arrives within this time. */
    @Nullable
    ConsumerRecord<byte[], byte[]> next(Duration wait) {
        if (buffer.isEmpty()) {
            boolean polled = !(descriptor.interest() instanceof Interest.None)
                    && held.tryHold(mayHaveBacklog ? POLL_RESERVE_BYTES : 0)
                    && poll(wait, true);
            if (!polled) {
                LockSupport.parkNanos(wait.toNanos());
            }
        }
        return buffer.poll();
    }

    void putBack(ConsumerRecord<byte[], byte[]> record) {
        buffer.addFirst(record);
    }

    /** Whether there are records that were not given out yet, as far as the last fetch showed. */
    boolean hasBacklog() {
        return !buffer.isEmpty()
                || consumer().assignment().stream()
                        .anyMatch(partition -> consumer().currentLag(partition).orElse(0) > 0);
    }

    /** The next offset to give out, for the assigned partitions whose position is known without waiting. */
    Map<TopicPartition, Long> knownPositions() {
        Map<TopicPartition, Long> positions = firstBuffered();
        if (consumer != null) {
            for (TopicPartition partition : consumer().assignment()) {
                try {
                    positions.putIfAbsent(partition, consumer().position(partition, Duration.ZERO));
                } catch (TimeoutException notYet) {
                    // A later poll finds the position.
                }
            }
        }
        return positions;
    }

    /** Continues at these offsets, in those partitions that are still assigned. */
    void seek(Map<TopicPartition, Long> offsets) {
        offsets.forEach((partition, offset) -> {
            resumeAt.replace(partition, offset);
            if (consumer().assignment().contains(partition)) {
                consumer().seek(partition, offset.longValue());
            }
        });
        drop(offsets.keySet());
    }

    void drop(Collection<TopicPartition> partitions) {
        buffer.removeIf(record -> partitions.contains(partition(record)));
    }

    /** Takes part in rebalances without fetching, and frees fetched records if the node is short of memory. */
    void maintain() {
        if (consumer != null
                && !(descriptor.interest() instanceof Interest.None)
                && poll(Duration.ZERO, false)
                && memory.isExhausted()
                && held.bytes() > WORTH_RELEASING_BYTES) {
            reopen();
        }
    }

    /** A Kafka consumer cannot be told to drop its fetches. A new one joins as the same static member. */
    private void reopen() {
        Map<TopicPartition, Long> positions = new HashMap<>();
        consumer()
                .assignment()
                .forEach(partition -> positions.put(partition, consumer().position(partition, CLOSE_TIMEOUT)));
        positions.putAll(firstBuffered());
        resumeAt.putAll(positions);
        close(false);
        for (int i = 0; i < REJOIN_POLLS && !resumeAt.isEmpty(); i++) {
            poll(REJOIN_POLL, false);
        }
    }

    void close(boolean leave) {
        Consumer<byte[], byte[]> open = consumer;
        consumer = null;
        buffer.clear();
        held.set(0);
        incomingBytes = 0;
        largestFetchBytes = 0;
        if (open != null) {
            open.close(CloseOptions.timeout(CLOSE_TIMEOUT)
                    .withGroupMembershipOperation(
                            leave
                                    ? CloseOptions.GroupMembershipOperation.LEAVE_GROUP
                                    : CloseOptions.GroupMembershipOperation.REMAIN_IN_GROUP));
        }
    }

    @Override
    public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
        if (consumer != null) {
            drop(partitions);
            revocation.revoked(partitions);
        }
    }

    /** New partitions stay paused until a read has memory for them. */
    @Override
    public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
        mayHaveBacklog = true;
        consumer().pause(partitions);
        seek(Map.copyOf(resumeAt));
        revocation.revoked(resumeAt.keySet().stream()
                .filter(partition -> !partitions.contains(partition))
                .toList());
        resumeAt.clear();
    }

    /**
     * False if the member's place in the group is still taken. With the consumer protocol that lasts until the session of a
     * killed node expires, and the refused consumer cannot be used again.
     */
    private boolean poll(Duration wait, boolean fetch) {
        try {
            Consumer<byte[], byte[]> open = consumer();
            if (fetch) {
                open.resume(open.paused());
            } else {
                open.pause(open.assignment());
            }
            open.poll(wait).forEach(buffer::add);
            if (fetch && !wait.isZero()) {
                mayHaveBacklog = !buffer.isEmpty() || !open.paused().isEmpty();
            }
            if (fetch && buffer.isEmpty()) {
                largestFetchBytes = 0;
            }
            return true;
        } catch (UnreleasedInstanceIdException notYet) {
            close(false);
            return false;
        } finally {
            account();
        }
    }

    /** The consumer holds the fetch that it is reading from, and has requested the next one. */
    private void account() {
        long total = consumer == null
                ? 0
                : incoming.map(metric -> ((Number) metric.metricValue()).longValue())
                        .orElse(0L);
        largestFetchBytes = Math.max(largestFetchBytes, total - incomingBytes);
        incomingBytes = total;
        held.set(2 * largestFetchBytes
                + buffer.stream().mapToLong(RecordSize::total).sum());
    }

    private Map<TopicPartition, Long> firstBuffered() {
        Map<TopicPartition, Long> first = new HashMap<>();
        buffer.forEach(record -> first.putIfAbsent(partition(record), record.offset()));
        return first;
    }

    Consumer<byte[], byte[]> consumer() {
        Consumer<byte[], byte[]> open = consumer;
        if (open == null) {
            open = settings.clients()
                    .as(descriptor.creator())
                    .consumer(descriptor.id().name(), config());
            consumer = open;
            incoming = open.metrics().values().stream()
                    .filter(metric -> metric.metricName().name().equals("incoming-byte-total")
                            && metric.metricName().group().equals("consumer-metrics"))
                    .<Metric>map(metric -> metric)
                    .findAny();
            subscribe(open);
        }
        return open;
    }

    private void subscribe(Consumer<byte[], byte[]> open) {
        Interest interest = descriptor.interest();
        if (interest instanceof Interest.Topics wanted) {
            open.subscribe(wanted.topics(), this);
        } else if (interest instanceof Interest.Matching wanted) {
            open.subscribe(Pattern.compile(wanted.pattern()), this);
        } else if (interest instanceof Interest.Partitions wanted) {
            open.assign(wanted.partitions());
            onPartitionsAssigned(wanted.partitions());
        } else {
            open.unsubscribe();
            held.set(0);
        }
    }

    private Map<String, Object> config() {
        Map<String, Object> config = new HashMap<>(descriptor.settings().consumer());
        config.put("group.id", descriptor.id().group());
        // Static membership: a node that takes the member over causes no rebalance.
        config.put("group.instance.id", "ottla-rest-" + descriptor.id().name());
        config.put("fetch.max.bytes", FETCH_MAX_BYTES);
        int maxPollMs = (int) settings.instanceTimeout().multipliedBy(2).toMillis();
        config.put("max.poll.interval.ms", maxPollMs);
        // A rebalance may keep the connection to the coordinator silent for that long.
        config.put("connections.max.idle.ms", maxPollMs);
        return config;
    }

    static TopicPartition partition(ConsumerRecord<?, ?> record) {
        return new TopicPartition(record.topic(), record.partition());
    }
}
