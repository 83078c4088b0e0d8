package io.ottla.http.rest.member;

import io.ottla.clients.read.FetchingReader;
import io.ottla.clients.read.RecordReader;
import io.ottla.http.rest.format.RecordSize;
import io.ottla.http.rest.member.state.Interest;
import io.ottla.http.rest.member.state.MemberDescriptor;
import io.ottla.http.rest.settings.RestSettings;
import io.ottla.limits.fairness.LimitRefusals;
import io.ottla.limits.heap.Charge;
import io.ottla.limits.heap.ReadMemory;
import io.ottla.web.Caller;
import io.ottla.web.endpoint.HttpError;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.UnreleasedInstanceIdException;
import org.apache.kafka.common.internals.Topic;
import org.jspecify.annotations.Nullable;

/**
 * The clients of a member, created at first use, and the records that it has fetched ahead. A Kafka consumer is in the group, commits,
 * and says where a partition begins. Its partitions stay paused, and a {@link RecordReader} fetches them. Used by one thread.
 */
final class MemberFetcher implements ConsumerRebalanceListener {
    /** For each broker. A larger record batch is still fetched whole. */
    static final int FETCH_MAX_BYTES = 1 << 20;
    /** Held during a poll whose result has no known size yet. */
    private static final long POLL_RESERVE_BYTES = 4L * FETCH_MAX_BYTES;

    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration POSITION_POLL = Duration.ofMillis(10);
    private static final int MAX_WAIT_MS = 500;
    private static final int NEW_PARTITIONS_MS = 30_000;

    /** What the two clients take, and what they add for each partition of the member's topics. */
    private static final long CLIENTS_BYTES = 384 << 10;

    private static final long PARTITION_BYTES = 1_280;

    private final RestSettings settings;
    private final ReadMemory.Account held;
    private final Charge ofClients;
    private final Revocation revocation;
    private final Deque<ConsumerRecord<byte[], byte[]>> buffer = new ArrayDeque<>();

    private MemberDescriptor descriptor;
    private @Nullable Consumer<byte[], byte[]> consumer;
    private @Nullable RecordReader reader;
    private @Nullable MatchingTopics matching;
    private boolean mayHaveBacklog = true;
    private boolean isWeighed = true;

    /** Whether the first assignment after a takeover is yet to be compared with the topics. */
    private boolean mayLackPartitions;

    private long clientsBytes = CLIENTS_BYTES;

    /** Called when the member loses its position in partitions. */
    interface Revocation {
        void revoked(Collection<TopicPartition> partitions);
    }

    MemberFetcher(RestSettings settings, MemberDescriptor descriptor, Revocation revocation) {
        this.settings = settings;
        this.descriptor = descriptor;
        this.held = settings.readMemory().account(Caller.principal(descriptor.creator()));
        this.ofClients = settings.readMemory().ofReader(Caller.principal(descriptor.creator()));
        this.revocation = revocation;
        mayLackPartitions = descriptor.epoch() > 1;
    }

    MemberDescriptor descriptor() {
        return descriptor;
    }

    /** Partitions that the member keeps continue with the first record that was not given out. */
    void want(MemberDescriptor next) {
        descriptor = next;
        clientsBytes = CLIENTS_BYTES;
        if (consumer != null) {
            seek(positionsRead());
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

    Optional<Uuid> topicId(String topic) {
        return reader().topicId(topic);
    }

    void putBack(ConsumerRecord<byte[], byte[]> record) {
        buffer.addFirst(record);
    }

    /** Whether there are records that were not given out yet, as far as the last fetch showed. */
    private boolean hasBacklog() {
        return !buffer.isEmpty()
                || reader().partitions().stream()
                        .anyMatch(partition -> reader().lag(partition).orElse(0) > 0);
    }

    /** The next offset to give out, for the assigned partitions whose position is known without waiting. */
    Map<TopicPartition, Long> knownPositions() {
        if (consumer != null) {
            var _ = followAssignment();
        }
        return positionsRead();
    }

    /** The next offset to give out, for the partitions that are being read. */
    Map<TopicPartition, Long> positionsRead() {
        Map<TopicPartition, Long> positions = new HashMap<>();
        buffer.forEach(record -> positions.putIfAbsent(partition(record), record.offset()));
        if (reader != null) {
            reader().partitions().forEach(partition -> positions.putIfAbsent(partition, reader().position(partition)));
        }
        return positions;
    }

    /** Has the reader read what the consumer is assigned. False if the consumer does not know all positions yet. */
    private boolean followAssignment() {
        Set<TopicPartition> assigned = consumer().assignment();
        Set<TopicPartition> read = reader().partitions();
        drop(read.stream().filter(partition -> !assigned.contains(partition)).toList());
        boolean complete = !assigned.isEmpty();
        for (TopicPartition partition : assigned) {
            try {
                if (!read.contains(partition)) {
                    reader().seek(partition, consumer().position(partition, Duration.ZERO), Long.MAX_VALUE);
                }
            } catch (TimeoutException notYet) {
                complete = false;
            }
        }
        return complete;
    }

    /** Continues at these offsets, in those partitions that are still assigned. */
    void seek(Map<TopicPartition, Long> offsets) {
        offsets.forEach((partition, offset) -> {
            if (consumer().assignment().contains(partition)) {
                consumer().seek(partition, offset.longValue());
            }
        });
        drop(offsets.keySet());
    }

    /** These partitions go on where the consumer stands. */
    void drop(Collection<TopicPartition> partitions) {
        if (reader != null) {
            reader.remove(partitions);
        }
        buffer.removeIf(record -> partitions.contains(partition(record)));
    }

    /** Takes part in rebalances without fetching, and frees fetched records if the node is short of memory. */
    void maintain() {
        if (consumer != null
                && !(descriptor.interest() instanceof Interest.None)
                && poll(Duration.ZERO, false)
                && settings.readMemory().isExhaustedFor(Caller.principal(descriptor.creator()))) {
            seek(positionsRead());
            account();
        }
    }

    void close(boolean leave) {
        Consumer<byte[], byte[]> open = consumer;
        consumer = null;
        buffer.clear();
        held.set(0);
        ofClients.set(0);
        if (reader != null) {
            reader.close();
            reader = null;
        }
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

    @Override
    public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
        mayHaveBacklog = true;
        isWeighed = false;
        consumer().pause(partitions);
    }

    /**
     * False if the member's place in the group is still taken. With the consumer protocol that lasts until the session of a
     * killed node expires, and the refused consumer cannot be used again.
     */
    private boolean poll(Duration wait, boolean fetch) {
        try {
            pollGroup(Duration.ZERO);
            findUnassignedPartitions();
            if (!fits()) {
                revocation.revoked(consumer().assignment());
                close(true);
                return false;
            }
            if (fetch) {
                fetch(wait);
            }
            return true;
        } catch (UnreleasedInstanceIdException notYet) {
            close(false);
            return false;
        } finally {
            account();
        }
    }

    private void findUnassignedPartitions() {
        if (mayLackPartitions && !isWeighed) {
            mayLackPartitions = false;
            Set<String> topics = consumer().subscription();
            boolean isClassic = !"consumer"
                    .equalsIgnoreCase(descriptor.settings().consumer().get("group.protocol"));
            if (isClassic
                    && !topics.isEmpty()
                    && UnassignedPartitions.mayExist(settings.clients(), descriptor, topics)) {
                consumer().enforceRebalance("a partition has no member");
            }
        }
    }

    /** Counts the clients anew after a change of the assignment (safety rule X1). They keep the metadata of whole topics. */
    private boolean fits() {
        if (isWeighed) {
            return true;
        }
        isWeighed = true;
        Set<TopicPartition> assigned = consumer().assignment();
        long known = assigned.stream()
                .map(TopicPartition::topic)
                .distinct()
                .mapToLong(this::knownPartitions)
                .sum();
        clientsBytes = CLIENTS_BYTES + PARTITION_BYTES * Math.max(known, assigned.size());
        return ofClients.trySet(clientsBytes);
    }

    private int knownPartitions(String topic) {
        try {
            return consumer().partitionsFor(topic, Duration.ZERO).size();
        } catch (TimeoutException notYet) {
            return 0;
        }
    }

    private void pollGroup(Duration wait) {
        Consumer<byte[], byte[]> open = consumer();
        if (matching != null) {
            matching.news(open).ifPresent(topics -> open.subscribe(topics, this));
        }
        open.pause(open.assignment());
        open.poll(wait);
    }

    private void fetch(Duration wait) {
        if (matching != null) {
            matching.requireMatched();
        }
        long deadline = System.nanoTime() + wait.toNanos();
        while (!followAssignment() && System.nanoTime() - deadline < 0) {
            pollGroup(POSITION_POLL);
            if (!reader().partitions().isEmpty()) {
                break;
            }
        }
        Duration left = Duration.ofNanos(Math.max(0, deadline - System.nanoTime()));
        buffer.addAll(reader().poll(left, bytes -> held.tryHold(ReadMemory.COPIES * bytes)));
        if (!wait.isZero()) {
            mayHaveBacklog = hasBacklog();
        }
    }

    private void account() {
        held.set((reader == null ? 0 : reader.heldBytes())
                + buffer.stream().mapToLong(RecordSize::total).sum());
    }

    private RecordReader reader() {
        if (reader == null) {
            Map<String, String> given = descriptor.settings().consumer();
            reader = new FetchingReader(
                    settings.clients()
                            .as(descriptor.creator())
                            .connections(descriptor.id().name()),
                    new RecordReader.Options(
                            IsolationLevel.valueOf(given.getOrDefault("isolation.level", "read_uncommitted")
                                    .toUpperCase(Locale.ROOT)),
                            RecordReader.Reset.valueOf(given.getOrDefault("auto.offset.reset", "latest")
                                    .toUpperCase(Locale.ROOT)),
                            FETCH_MAX_BYTES,
                            FETCH_MAX_BYTES,
                            MAX_WAIT_MS));
        }
        return reader;
    }

    Consumer<byte[], byte[]> consumer() {
        Consumer<byte[], byte[]> open = consumer;
        if (open == null) {
            if (!ofClients.trySet(clientsBytes)) {
                LimitRefusals.REST_MEMBERS.add();
                throw HttpError.coded(
                        MemberErrors.TOO_MANY,
                        "This node's heap is short, and your members and streams have their share; delete consumer instances that are unused");
            }
            open = settings.clients()
                    .as(descriptor.creator())
                    .consumer(descriptor.id().name(), config());
            consumer = open;
            subscribe(open);
        }
        return open;
    }

    private void subscribe(Consumer<byte[], byte[]> open) {
        Interest interest = descriptor.interest();
        matching = null;
        switch (interest) {
            case Interest.Topics wanted -> open.subscribe(wanted.topics(), this);
            case Interest.Matching wanted -> {
                matching = new MatchingTopics(wanted.pattern());
                open.subscribe(matching.news(open).orElse(MatchingTopics.NONE), this);
            }
            case Interest.Partitions wanted -> {
                open.assign(wanted.partitions());
                onPartitionsAssigned(wanted.partitions());
            }
            default -> {
                open.unsubscribe();
                held.set(0);
            }
        }
    }

    private Map<String, Object> config() {
        Map<String, Object> config = new HashMap<>(descriptor.settings().consumer());
        config.put("group.id", descriptor.id().group());
        // Static membership: a node that takes the member over causes no rebalance.
        config.put("group.instance.id", instanceId(descriptor.id().name()));
        int maxPollMs = (int) settings.instanceTimeout().multipliedBy(2).toMillis();
        config.put("metadata.max.age.ms", NEW_PARTITIONS_MS);
        config.put("max.poll.interval.ms", maxPollMs);
        // A rebalance may keep the connection to the coordinator silent for that long.
        config.put("connections.max.idle.ms", maxPollMs);
        return config;
    }

    static TopicPartition partition(ConsumerRecord<?, ?> record) {
        return new TopicPartition(record.topic(), record.partition());
    }

    /** Kafka takes only what could be a topic's name. */
    private static String instanceId(String name) {
        String id = "ottla-rest-" + name;
        return Topic.isValid(id) ? id : "ottla-rest-" + UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8));
    }
}
