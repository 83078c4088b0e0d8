package io.ottla.http.rest.member;

import io.ottla.http.rest.format.RecordSize;
import io.ottla.http.rest.member.state.Interest;
import io.ottla.http.rest.member.state.MemberDescriptor;
import io.ottla.http.rest.settings.RestSettings;
import io.ottla.limits.ReadMemory;
import io.ottla.web.Caller;
import io.ottla.web.endpoint.HttpError;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ShareConsumer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * A share group member (KIP-932) with its acquired, unacknowledged records. It redelivers them until the client
 * acknowledges them, so a lost response loses no record. When their lock expires, the cluster delivers them to another
 * member. Used by one thread.
 */
public final class ShareMember implements GroupClient {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(5);
    private static final int DEFAULT_LOCK_MS = 30_000;

    private final RestSettings settings;
    private final ReadMemory.Account memory;
    private final MemberDescriptor descriptor;
    private final Map<Place, ConsumerRecord<byte[], byte[]>> held = new LinkedHashMap<>();
    /** Those of them that its client was given. */
    private final Set<Place> given = new LinkedHashSet<>();

    private @Nullable ShareConsumer<byte[], byte[]> consumer;
    private long acquiredNanos;
    private long acquisition;
    private long expiredAcquisition;
    private CompletableFuture<Void> settled = CompletableFuture.completedFuture(null);

    ShareMember(RestSettings settings, MemberDescriptor descriptor) {
        this.memory = settings.readMemory().account(Caller.principal(descriptor.creator()));
        this.settings = settings;
        this.descriptor = descriptor;
    }

    /** Where a record is. */
    public record Place(TopicPartition partition, long offset) {
        static Place of(ConsumerRecord<?, ?> record) {
            return new Place(new TopicPartition(record.topic(), record.partition()), record.offset());
        }
    }

    /**
     * What it holds.
     *
     * @param acquisition which time it was that the cluster gave it something, 1 for the first
     * @param records those that the reader has not seen
     * @param settled completed when it holds nothing any more, so that it is worth while to read on
     */
    public record Holding(
            long acquisition, List<ConsumerRecord<byte[], byte[]>> records, CompletionStage<Void> settled) {}

    @Override
    public MemberDescriptor descriptor() {
        return descriptor;
    }

    /**
     * The records that it holds; if there are none, those that the cluster gives it.
     *
     * @param wait how long to wait for them
     * @param maxRecords never more than these
     */
    public List<ConsumerRecord<byte[], byte[]>> read(Duration wait, int maxRecords) {
        giveBackWhatIsLocked();
        acquire(wait);
        return give(maxRecords);
    }

    /**
     * The records that it holds unless the reader knows them; if there are none, those that the cluster gives it.
     *
     * @param seen the acquisition that the reader has seen last; 0 for none
     * @param wait how long to wait for them
     * @param maxRecords never more than these
     * @return empty if the locks of what the reader has seen have expired; its client may hang, and must get no more (G5)
     */
    public Optional<Holding> readBehind(long seen, Duration wait, long maxRecords) {
        giveBackWhatIsLocked();
        if (seen > 0 && expiredAcquisition >= seen) {
            return Optional.empty();
        }
        acquire(wait);
        return Optional.of(new Holding(acquisition, acquisition > seen ? give(maxRecords) : List.of(), settled));
    }

    /**
     * Tells the cluster what became of records.
     *
     * @param types what became of which record; empty: all that it holds and has given out were processed
     * @return why the cluster did not take it, by partition; a record of such a partition comes again
     * @throws HttpError with 409 if it does not hold one of them; then nothing is told
     */
    public Map<TopicPartition, String> acknowledge(Map<Place, AcknowledgeType> types) {
        Map<Place, AcknowledgeType> all = new LinkedHashMap<>(types);
        if (all.isEmpty()) {
            given.forEach(place -> all.put(place, AcknowledgeType.ACCEPT));
        }
        requireHeld(all.keySet());
        all.forEach((place, type) -> {
            given.remove(place);
            ConsumerRecord<byte[], byte[]> record = held.remove(place);
            if (record != null) {
                consumer().acknowledge(record, type);
            }
        });
        Map<TopicPartition, String> failures = commit();
        if (held.isEmpty()) {
            letGo();
        }
        return failures;
    }

    /** The client's own threads do it. */
    @Override
    public void stayInGroup() {}

    /** What it holds goes back to the cluster. */
    @Override
    public void close(boolean leave) {
        ShareConsumer<byte[], byte[]> open = consumer;
        consumer = null;
        letGo();
        if (open != null) {
            open.close(CLOSE_TIMEOUT);
        }
    }

    private List<ConsumerRecord<byte[], byte[]>> give(long maxRecords) {
        List<ConsumerRecord<byte[], byte[]>> records =
                held.values().stream().limit(maxRecords).toList();
        records.forEach(record -> given.add(Place.of(record)));
        return records;
    }

    private void acquire(Duration wait) {
        if (held.isEmpty() && !memory.tryHold(0)) {
            LockSupport.parkNanos(wait.toNanos());
        } else if (held.isEmpty()) {
            consumer().poll(wait).forEach(record -> held.put(Place.of(record), record));
            memory.set(2 * held.values().stream().mapToLong(RecordSize::total).sum());
            acquiredNanos = System.nanoTime();
            if (!held.isEmpty()) {
                acquisition++;
                settled = new CompletableFuture<>();
            }
        }
    }

    private void letGo() {
        held.clear();
        memory.set(0);
        given.clear();
        settled.complete(null);
    }

    private void requireHeld(Collection<Place> places) {
        List<Place> strange = new ArrayList<>(places);
        strange.removeAll(held.keySet());
        if (!strange.isEmpty()) {
            Place first = strange.get(0);
            throw HttpError.coded(
                    MemberErrors.CONFLICT,
                    "This member does not hold the record at offset " + first.offset() + " of " + first.partition()
                            + ": it was acknowledged, or its lock is over, or another member has it");
        }
    }

    /** The consumer reads on only when it has been told of everything; of these the cluster does not listen any more. */
    private void giveBackWhatIsLocked() {
        long lockMillis = consumer().acquisitionLockTimeoutMs().orElse(DEFAULT_LOCK_MS);
        if (!held.isEmpty()
                && System.nanoTime() - acquiredNanos
                        > Duration.ofMillis(lockMillis).toNanos()) {
            held.values().forEach(record -> consumer().acknowledge(record, AcknowledgeType.RELEASE));
            expiredAcquisition = acquisition;
            letGo();
            commit();
        }
    }

    private Map<TopicPartition, String> commit() {
        Map<TopicPartition, String> failures = new HashMap<>();
        consumer()
                .commitSync(TIMEOUT)
                .forEach((partition, failure) -> failure.map(KafkaException::getMessage)
                        .ifPresent(message -> failures.put(partition.topicPartition(), message)));
        return failures;
    }

    private ShareConsumer<byte[], byte[]> consumer() {
        ShareConsumer<byte[], byte[]> open = consumer;
        if (open == null) {
            open = settings.clients()
                    .as(descriptor.creator())
                    .shareConsumer(descriptor.id().name(), config());
            consumer = open;
            if (descriptor.interest() instanceof Interest.Topics wanted) {
                open.subscribe(wanted.topics());
            }
        }
        return open;
    }

    private Map<String, Object> config() {
        Map<String, Object> config = new HashMap<>();
        config.put("group.id", descriptor.id().group());
        config.put("share.acknowledgement.mode", "explicit");
        config.put("fetch.max.bytes", MemberFetcher.FETCH_MAX_BYTES);
        return config;
    }
}
