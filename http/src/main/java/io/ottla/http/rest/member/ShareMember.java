package io.ottla.http.rest.member;

import io.ottla.http.rest.format.LeasedRecord;
import io.ottla.http.rest.format.RecordSize;
import io.ottla.http.rest.member.state.Interest;
import io.ottla.http.rest.member.state.MemberDescriptor;
import io.ottla.http.rest.queue.NamedMember;
import io.ottla.http.rest.queue.NamedMember.Held;
import io.ottla.http.rest.queue.Queues;
import io.ottla.http.rest.settings.RestSettings;
import io.ottla.limits.heap.ReadMemory;
import io.ottla.web.Caller;
import io.ottla.web.endpoint.HttpError;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.locks.LockSupport;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;

/**
 * A share group member (KIP-932) with its acquired, unacknowledged records. It redelivers them until the client
 * acknowledges them, so a lost response loses no record. When their lock expires, the cluster delivers them to another
 * member. Used by one thread.
 */
public final class ShareMember implements GroupClient {
    private final NamedMember leases;
    private final ReadMemory.Account memory;
    private final MemberDescriptor descriptor;
    private final Map<Place, Held> held = new LinkedHashMap<>();
    /** Those of them that its client was given. */
    private final Set<Place> given = new LinkedHashSet<>();

    /** Whether the last records that it gave out could not be rendered. Set by any thread. */
    private volatile boolean undelivered;

    private long acquisition;
    private long expiredAcquisition;
    private CompletableFuture<Void> settled = CompletableFuture.completedFuture(null);

    ShareMember(RestSettings settings, Queues queues, MemberDescriptor descriptor) {
        this.memory = settings.readMemory().account(Caller.principal(descriptor.creator()));
        this.leases = new NamedMember(
                queues,
                settings,
                descriptor.creator(),
                descriptor.id().group(),
                descriptor.id().name(),
                descriptor.interest() instanceof Interest.Topics wanted ? wanted.topics() : List.of());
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
        dropExpired();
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
        dropExpired();
        if (seen > 0 && expiredAcquisition >= seen) {
            return Optional.empty();
        }
        acquire(wait);
        return Optional.of(new Holding(acquisition, acquisition > seen ? give(maxRecords) : List.of(), settled));
    }

    /** Notes that the client did not get the records that were given out last. Any thread may call it. */
    public void takeBack() {
        undelivered = true;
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
            if (undelivered && !given.isEmpty()) {
                throw HttpError.coded(
                        MemberErrors.CONFLICT,
                        "The last read failed; read the records again, or name those to acknowledge");
            }
            given.forEach(place -> all.put(place, AcknowledgeType.ACCEPT));
        }
        requireHeld(all.keySet());
        Map<LeasedRecord, AcknowledgeType> said = new LinkedHashMap<>();
        all.forEach((place, type) -> {
            given.remove(place);
            said.put(Objects.requireNonNull(held.remove(place)).record(), type);
        });
        Map<TopicPartition, String> failures = leases.acknowledge(said);
        if (held.isEmpty()) {
            letGo();
        }
        return failures;
    }

    /** The threads of its leases do it. */
    @Override
    public void stayInGroup() {}

    /** What it holds goes back to the cluster. */
    @Override
    public void close(boolean leave) {
        letGo();
        leases.close();
    }

    private List<ConsumerRecord<byte[], byte[]>> give(long maxRecords) {
        List<ConsumerRecord<byte[], byte[]>> records = held.values().stream()
                .limit(maxRecords)
                .map(one -> one.record().plain())
                .toList();
        if (undelivered) {
            undelivered = false;
            given.clear();
        }
        records.forEach(record -> given.add(Place.of(record)));
        return records;
    }

    private void acquire(Duration wait) {
        if (held.isEmpty() && !memory.tryHold(0)) {
            LockSupport.parkNanos(wait.toNanos());
        } else if (held.isEmpty()) {
            leases.lease(wait).forEach(one -> held.put(Place.of(one.record()), one));
            memory.set(2
                    * held.values().stream()
                            .map(Held::record)
                            .mapToLong(RecordSize::total)
                            .sum());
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

    /** The cluster delivers them again. */
    private void dropExpired() {
        if (held.values().stream().anyMatch(Held::isOver)) {
            expiredAcquisition = acquisition;
            letGo();
        }
    }
}
