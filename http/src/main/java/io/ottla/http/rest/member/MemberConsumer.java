package io.ottla.http.rest.member;

import io.ottla.http.rest.format.RecordSize;
import io.ottla.http.rest.member.state.ClientProgress;
import io.ottla.http.rest.member.state.GivenOut;
import io.ottla.http.rest.member.state.LastEvent;
import io.ottla.http.rest.member.state.MemberDescriptor;
import io.ottla.http.rest.settings.RestSettings;
import io.ottla.limits.heap.ReadMemory;
import io.ottla.limits.records.RecordLimit;
import io.ottla.web.Caller;
import io.ottla.web.Delivery;
import io.ottla.web.endpoint.HttpError;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.CommitFailedException;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.RebalanceInProgressException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A member of a consumer group. It commits only records that its client has received, as {@link ClientProgress} decides, and
 * reads the others again. Used by one thread.
 */
public final class MemberConsumer implements GroupClient {
    private static final Logger log = LoggerFactory.getLogger(MemberConsumer.class);
    private static final long MAX_RESPONSE_BYTES = RecordLimit.inBatchOf(0) / 4;
    /** How often a waiting read checks for its client, for memory and for new partitions. */
    private static final long POLL_NANOS = Duration.ofMillis(200).toNanos();

    private static final int RESETS_UNTIL_WARNING = 3;
    private static final Duration LAST_COMMIT_TIMEOUT = Duration.ofSeconds(5);

    private final MemberFetcher fetcher;
    private final StartOffsets starts;
    private final ReadMemory memory;
    private final boolean ignoreResets;
    private final ClientProgress progress;
    private final GivenOut given;

    /** Of the latest response. */
    private @Nullable Receipt last;

    private int resets;

    MemberConsumer(RestSettings settings, MemberDescriptor descriptor) {
        this.memory = settings.readMemory();
        this.ignoreResets = settings.ignoreResets();
        this.fetcher = new MemberFetcher(settings, descriptor, this::revoked);
        this.starts = new StartOffsets(fetcher);
        this.progress = new ClientProgress(descriptor.epoch() > 1);
        this.given = progress.given();
    }

    @Override
    public MemberDescriptor descriptor() {
        return fetcher.descriptor();
    }

    /** Changes the subscription or assignment. */
    void want(MemberDescriptor next) {
        settle();
        autoCommit();
        progress.resubscribed();
        fetcher.want(next);
    }

    /** The subscribed topics. */
    public Set<String> subscription() {
        return fetcher.consumer().subscription();
    }

    /** The assigned partitions. */
    public Set<TopicPartition> assignment() {
        return fetcher.consumer().assignment();
    }

    /**
     * Reads the records of one response, and ends an open stream.
     *
     * @param wait how long to wait for the member's minimum of bytes
     * @param maxBytes no record is added once keys and values have this size
     */
    public List<ConsumerRecord<byte[], byte[]>> read(Receipt receipt, Duration wait, int maxRecords, long maxBytes) {
        settle();
        autoCommit();
        last = receipt;
        ReadMemory.Account response =
                memory.account(Caller.principal(descriptor().creator()));
        try {
            return take(receipt, response, wait, maxRecords, maxBytes);
        } finally {
            progress.listed(Uuid.randomUuid().toString(), System.nanoTime());
            receipt.local().finished().thenRun(() -> response.set(0));
        }
    }

    /** The token by which the client confirms the latest list. */
    public String token() {
        return progress.token();
    }

    /** The client has received the list with this token, and no later one. Call it before a read, a commit or a deletion. */
    public void received(String lastToken) {
        progress.received(lastToken);
    }

    /** Returns the last records of a read; the next read starts with them. */
    public void takeBack(List<ConsumerRecord<byte[], byte[]>> records) {
        for (int i = records.size() - 1; i >= 0; i--) {
            ConsumerRecord<byte[], byte[]> record = records.get(i);
            fetcher.putBack(record);
            given.takeBack(MemberFetcher.partition(record), record.offset());
        }
    }

    /**
     * Starts a stream at the first uncommitted record, and ends the previous stream.
     *
     * @param limit the number of records after which it ends
     * @param lastEvent what the client has received of the previous stream, if it says so
     */
    public void beginStream(Receipt receipt, long limit, Optional<LastEvent> lastEvent) {
        lastEvent.map(progress::resumesBehind).ifPresent(fetcher::seek);
        settle();
        autoCommit();
        fetcher.seek(progress.beginStream(limit, lastEvent.orElseGet(LastEvent::none)));
        last = receipt;
    }

    /** The id of a topic that records were given out of. Any thread may ask. */
    public Optional<String> topicId(String topic) {
        return progress.topicId(topic);
    }

    /** Call it before a read, with the time at which its request came. */
    public void nextReadArrivedAt(long nanos) {
        fetcher.seek(progress.nextReadArrivedAt(nanos));
    }

    /** The next records of the stream that began with this receipt; empty if it has ended. */
    public Optional<List<ConsumerRecord<byte[], byte[]>>> readOn(
            Receipt receipt, Duration wait, int maxRecords, long maxBytes) {
        if (!receipt.equals(last)
                || progress.streamLeft() <= 0
                || receipt.local().isClientGone()) {
            return Optional.empty();
        }
        autoCommit();
        ReadMemory.Account step = memory.account(Caller.principal(descriptor().creator()));
        try {
            var records = take(receipt, step, wait, (int) Math.min(maxRecords, progress.streamLeft()), maxBytes);
            skipReceived(records);
            records.forEach(record -> progress.streamed(MemberFetcher.partition(record), record.offset()));
            long bytes = records.stream().mapToLong(RecordSize::total).sum();
            boolean caughtUp = records.size() < maxRecords && bytes < maxBytes;
            progress.written(bytes, System.nanoTime(), caughtUp);
            return Optional.of(records);
        } finally {
            step.set(0);
        }
    }

    /**
     * Commits everything that the client has received. An open stream may have gone silent at any record, so it needs the client's
     * last event.
     *
     * @throws HttpError with 409 if records that were given out stay uncommitted
     */
    public void commitDelivered() {
        boolean complete = !progress.hasLostRecords();
        if (progress.streamLeft() <= 0 || isStreamBroken()) {
            complete &= settle();
        } else if (!given.unconfirmed().isEmpty()) {
            throw HttpError.coded(
                    MemberErrors.CONFLICT,
                    "The node cannot tell which records of an open stream have arrived; name the offsets to commit, or add last_event_id=");
        }
        commitConfirmed();
        progress.toldOfLostRecords();
        if (!complete) {
            throw HttpError.coded(
                    MemberErrors.CONFLICT,
                    "Not all records were committed, because a response broke off or was not confirmed by received=, the group"
                            + " rebalanced or a node failed; read them again, or name the offsets to commit");
        }
    }

    /** Commits the records up to an event of a stream. */
    public void commitUpTo(LastEvent event) {
        if (progress.isLost(event)) {
            throw HttpError.coded(
                    MemberErrors.CONFLICT,
                    "The group rebalanced or a node failed; read the records again, or name the offsets to commit");
        }
        progress.confirm(event);
        commitConfirmed();
    }

    /** Commits these offsets, each the next to be read. */
    public void commit(Map<TopicPartition, OffsetAndMetadata> offsets) {
        store(offsets, true);
    }

    private void store(Map<TopicPartition, OffsetAndMetadata> offsets, boolean named) {
        fetcher.consumer().commitSync(offsets);
        offsets.forEach((partition, offset) -> progress.committed(partition, offset.offset(), named));
    }

    /** The group's committed offsets in these partitions. */
    public Map<TopicPartition, OffsetAndMetadata> committed(Set<TopicPartition> partitions) {
        Map<TopicPartition, OffsetAndMetadata> known =
                new HashMap<>(fetcher.consumer().committed(partitions));
        known.values().removeIf(Objects::isNull);
        return known;
    }

    /**
     * Continues at these offsets.
     *
     * @throws IllegalStateException if a partition is not assigned
     */
    public void seek(Map<TopicPartition, OffsetAndMetadata> offsets) {
        beforeSeek(offsets.keySet());
        offsets.forEach(fetcher.consumer()::seek);
    }

    /** Continues at the beginning; otherwise as {@link #seek}. */
    public void seekToBeginning(Collection<TopicPartition> partitions) {
        beforeSeek(partitions);
        fetcher.consumer().seekToBeginning(partitions);
    }

    /** Continues at the current end; otherwise as {@link #seek}. */
    public void seekToEnd(Collection<TopicPartition> partitions) {
        beforeSeek(partitions);
        fetcher.consumer().seekToEnd(partitions);
        partitions.forEach(fetcher.consumer()::position);
    }

    /** The last automatic commit. Expiry makes none, because a client that vanished may not have processed its records. */
    void beforeDelete() {
        if (descriptor().settings().autoCommit()) {
            settle();
            if (!confirmed().isEmpty()) {
                fetcher.consumer().commitSync(confirmed(), LAST_COMMIT_TIMEOUT);
            }
        }
    }

    @Override
    public void stayInGroup() {
        fetcher.maintain();
    }

    @Override
    public void close(boolean leave) {
        fetcher.close(leave);
    }

    private List<ConsumerRecord<byte[], byte[]>> take(
            Receipt receipt, ReadMemory.Account response, Duration wait, int maxRecords, long maxBytes) {
        List<ConsumerRecord<byte[], byte[]>> records = new ArrayList<>();
        long deadline = System.nanoTime() + wait.toNanos();
        long payload = 0;
        long total = 0;
        try {
            while (records.size() < maxRecords && payload < maxBytes && total < MAX_RESPONSE_BYTES) {
                long leftNanos =
                        payload >= descriptor().settings().minBytes() ? 0 : Math.max(0, deadline - System.nanoTime());
                var record = fetcher.next(Duration.ofNanos(Math.min(leftNanos, POLL_NANOS)));
                if (record != null) {
                    if (records.isEmpty()
                            || !records.get(records.size() - 1).topic().equals(record.topic())) {
                        fetcher.topicId(record.topic())
                                .ifPresent(id -> progress.topicIs(record.topic(), id.toString()));
                    }
                    records.add(record);
                    progress.gaveOut(MemberFetcher.partition(record), record.offset());
                    payload += Math.max(1, RecordSize.payload(record));
                    total += RecordSize.total(record);
                    response.set(ReadMemory.COPIES * total);
                } else if (leftNanos == 0
                        || receipt.local().isClientGone()
                        || receipt.farClientGone().getAsBoolean()) {
                    break;
                }
            }
            starts.commit(given.first());
        } catch (RuntimeException failure) {
            fetcher.seek(progress.takeBackUnconfirmed());
            throw failure;
        }
        return records;
    }

    /** An offset beyond the end of its partition is ignored. */
    private void skipReceived(List<ConsumerRecord<byte[], byte[]>> records) {
        for (ConsumerRecord<byte[], byte[]> record : List.copyOf(records)) {
            TopicPartition partition = MemberFetcher.partition(record);
            progress.receivedBeyond(partition, record.offset()).ifPresent(next -> {
                if (next <= fetcher.consumer().endOffsets(Set.of(partition)).getOrDefault(partition, 0L)) {
                    records.removeIf(taken -> MemberFetcher.partition(taken).equals(partition));
                    fetcher.seek(Map.of(partition, next));
                    progress.receivedUpTo(partition, next);
                }
            });
        }
    }

    private boolean isStreamBroken() {
        Receipt stream = Objects.requireNonNull(last);
        return stream.local().isBroken()
                || stream.broken().get().toCompletableFuture().join();
    }

    /** Confirms the records of the previous response, or rewinds to them and returns false. */
    private boolean settle() {
        Map<TopicPartition, Long> undelivered = progress.settle(() -> wasReceived(Objects.requireNonNull(last)));
        fetcher.seek(undelivered);
        last = null;
        return undelivered.isEmpty();
    }

    private boolean wasReceived(Receipt receipt) {
        Optional<Delivery.State> outcome =
                receipt.outcome().get().toCompletableFuture().join();
        Delivery.State state = outcome.orElse(Delivery.State.LOST);
        resets = state == Delivery.State.RESET ? resets + 1 : 0;
        if (resets == RESETS_UNTIL_WARNING && !ignoreResets) {
            log.warn(
                    "REST consumer {} of group {} repeats its records after {} connection resets; if a load balancer"
                            + " resets every connection, set ottla.rest.consumer.ignore.resets=true",
                    descriptor().id().name(),
                    descriptor().id().group(),
                    resets);
        }
        return state == Delivery.State.SENT || (ignoreResets && state == Delivery.State.RESET);
    }

    private void autoCommit() {
        if (descriptor().settings().autoCommit()) {
            try {
                commitConfirmed();
            } catch (RebalanceInProgressException | CommitFailedException rebalancing) {
                // The next poll rejoins the group, and the records are delivered again.
                progress.commitRefused();
            }
        }
    }

    private Map<TopicPartition, OffsetAndMetadata> confirmed() {
        Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
        Map<TopicPartition, Long> committable = given.committable();
        // Markers and aborted records behind the last record would otherwise stay as a lag.
        Map<TopicPartition, Long> passed = new HashMap<>(committable.isEmpty() ? Map.of() : fetcher.positionsRead());
        passed.keySet().removeAll(given.unconfirmed().keySet());
        committable.forEach((partition, offset) -> offsets.put(
                partition, new OffsetAndMetadata(Math.max(offset, passed.getOrDefault(partition, offset)))));
        return offsets;
    }

    private void commitConfirmed() {
        Map<TopicPartition, OffsetAndMetadata> offsets = confirmed();
        if (!offsets.isEmpty()) {
            store(offsets, false);
        }
    }

    private void revoked(Collection<TopicPartition> partitions) {
        progress.revoked(
                partitions, assignment().stream().map(TopicPartition::topic).collect(Collectors.toSet()));
    }

    private void beforeSeek(Collection<TopicPartition> partitions) {
        for (TopicPartition partition : partitions) {
            if (!assignment().contains(partition)) {
                throw new IllegalStateException("No current assignment for partition " + partition);
            }
        }
        fetcher.drop(partitions);
        progress.sought(partitions);
    }
}
