package io.ottla.http.rest.queue;

import io.ottla.http.rest.queue.state.Leases.Place;
import io.ottla.limits.records.OversizedRecord;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.message.ShareFetchResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The records of one fetch that no worker has taken yet. */
final class FetchedRecords implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(FetchedRecords.class);

    final long atMs = MemberContext.nowMs();
    final int lockMs;
    final LeaderTerms terms;

    /** The errors of the partitions that returned no records. */
    final List<String> failures = new ArrayList<>();

    private final MemberContext member;
    private final AcknowledgementSender acknowledgements;
    private final Deque<AcquiredRecords> partitions = new ArrayDeque<>();
    private final boolean acquired;
    private @Nullable ConsumerRecord<byte[], byte[]> ahead;

    FetchedRecords(MemberContext member, AcknowledgementSender acknowledgements, ShareFetchResponseData response) {
        this.member = member;
        this.acknowledgements = acknowledgements;
        this.terms = LeaderTerms.of(response);
        this.lockMs = response.acquisitionLockTimeoutMs();
        response.responses().forEach(topic -> topic.partitions().forEach(this::add));
        this.acquired = !partitions.isEmpty();
    }

    private void add(ShareFetchResponseData.PartitionData answer) {
        if (answer.errorCode() != Errors.NONE.code()) {
            failures.add("partition " + answer.partitionIndex() + ": "
                    + member.failed(Errors.forCode(answer.errorCode()), answer.errorMessage()));
        } else if (!answer.acquiredRecords().isEmpty()) {
            partitions.add(new AcquiredRecords(member.queue().topic(), answer, acknowledgements::add, this::fail));
        }
    }

    /** Whether the fetch has acquired offsets, with or without records. */
    boolean hasAcquired() {
        return acquired;
    }

    boolean hasNext() {
        while (ahead == null && !partitions.isEmpty()) {
            ConsumerRecord<byte[], byte[]> record = read(partitions.element());
            if (record == null) {
                partitions.remove().close();
            } else if (!acknowledgements.isInFlight(place(record))) {
                // If a lock expired while its acknowledgement was on the way, that acknowledgement meets this delivery.
                ahead = record;
            }
        }
        return ahead != null;
    }

    /** Where the next record is. Only after {@link #hasNext}. */
    Place nextPlace() {
        return place(Objects.requireNonNull(ahead));
    }

    /** Whether the next record needs a worker without other leases. Only after {@link #hasNext}. */
    boolean nextMustRunAlone() {
        return Objects.requireNonNull(ahead).deliveryCount().orElseThrow() >= terms.aloneFromDelivery();
    }

    /** Only after {@link #hasNext}. */
    ConsumerRecord<byte[], byte[]> next() {
        ConsumerRecord<byte[], byte[]> record = Objects.requireNonNull(ahead);
        ahead = null;
        return record;
    }

    private @Nullable ConsumerRecord<byte[], byte[]> read(AcquiredRecords records) {
        while (true) {
            try {
                ConsumerRecord<byte[], byte[]> record = records.next();
                if (!(record instanceof OversizedRecord oversized)) {
                    return record;
                }
                skipUnreadable(records, "offset " + record.offset() + ": " + oversized.reason());
                fail(place(record), record.offset());
            } catch (KafkaException unreadable) {
                skipUnreadable(records, String.valueOf(unreadable.getMessage()));
            }
        }
    }

    /** Counts a delivery for unreadable records. The end of a lock that was to become a lease counts none, so they would come again without end. */
    private void fail(Place first, long lastOffset) {
        if (terms.holdsLeases()) {
            acknowledgements.add(AcknowledgementBatch.failed(first, lastOffset));
        }
    }

    /** Skips records that cannot be read. They fail when they reach the delivery limit. */
    private void skipUnreadable(AcquiredRecords records, String why) {
        log.warn(
                "share group {} cannot read a batch of {}-{}: {}",
                member.queue().group(),
                member.queue().topic(),
                records.partition,
                why);
        failures.add("partition " + records.partition + ": " + why);
    }

    /** Returns the remaining records to their partitions. Their delivery does not count. */
    void release() {
        if (ahead != null) {
            acknowledgements.add(AcknowledgementBatch.unused(place(ahead), ahead.offset()));
        }
        partitions.forEach(AcquiredRecords::releaseRest);
        close();
    }

    @Override
    public void close() {
        ahead = null;
        partitions.forEach(AcquiredRecords::close);
        partitions.clear();
    }

    static Place place(ConsumerRecord<?, ?> record) {
        return new Place(record.partition(), record.offset());
    }
}
