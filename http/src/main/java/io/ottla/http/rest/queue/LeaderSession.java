package io.ottla.http.rest.queue;

import io.ottla.clients.BrokerConnection;
import io.ottla.http.rest.queue.state.Leases.Place;
import io.ottla.http.rest.queue.state.Pace;
import io.ottla.web.endpoint.HttpError;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ShareFetchRequestData;
import org.apache.kafka.common.message.ShareFetchResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ShareAcknowledgeRequest;
import org.apache.kafka.common.requests.ShareAcknowledgeResponse;
import org.apache.kafka.common.requests.ShareFetchRequest;
import org.apache.kafka.common.requests.ShareFetchResponse;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A member's share session at one leader. It has its own connection, because a broker answers in order and a fetch may wait. It ends with
 * that connection, and so do its leases.
 */
final class LeaderSession {
    private static final Logger log = LoggerFactory.getLogger(LeaderSession.class);
    private static final int TIMEOUT_MS = 20_000;
    private static final int MAX_BYTES = 1 << 20;

    /** The acquire mode that gives no more records than were asked for (KIP-1206). */
    private static final byte RECORD_LIMIT = 1;

    final Node leader;
    final Pace pace;
    final Verdicts verdicts;

    private final MemberContext member;
    private final Uuid topicId;
    private final BrokerConnection connection;
    private Set<Integer> told = Set.of();
    private int epoch;
    private Fetching fetching = Fetching.NO;
    private boolean ended;

    private enum Fetching {
        NO,
        BRIEFLY,
        /** The fetch waits at the leader, and an acknowledgement ends it. */
        WAITING
    }

    /** What a fetch has brought. */
    record Fetched(List<ConsumerRecord<byte[], byte[]>> records, int lockMs) {}

    LeaderSession(MemberContext member, Uuid topicId, Node leader, Pace pace) {
        this.member = member;
        this.topicId = topicId;
        this.leader = leader;
        this.pace = pace;
        this.verdicts = new Verdicts(member);
        this.connection = member.connections().open(leader.host(), leader.port());
    }

    boolean hasEnded() {
        return ended;
    }

    boolean isFetching() {
        return fetching != Fetching.NO;
    }

    boolean canFetch(long nowMs) {
        return !isFetching() && nowMs >= pace.dueMs() && connection.isReady();
    }

    /** Notices a broken connection, and sends the acknowledgements that are due. */
    void drive(long nowMs) {
        connection.failure().ifPresent(this::broke);
        if (!ended && fetching != Fetching.BRIEFLY) {
            verdicts.next(topicId, nowMs)
                    .ifPresent(request -> connection.send(
                            new ShareAcknowledgeRequest.Builder(request.setShareSessionEpoch(nextEpoch())),
                            TIMEOUT_MS,
                            ShareAcknowledgeResponse.class,
                            response -> {
                                if (goesOn(
                                        response.data().errorCode(),
                                        response.data().errorMessage())) {
                                    verdicts.answered(response.data(), MemberContext.nowMs());
                                }
                            },
                            this::broke));
        }
    }

    /** Acquires at most so many records. {@code done} always runs, with no records if the fetch fails. */
    void fetch(Set<Integer> partitions, int maxRecords, int waitMs, Consumer<Fetched> done) {
        fetching = waitMs > 0 ? Fetching.WAITING : Fetching.BRIEFLY;
        var request = naming(partitions)
                .setGroupId(member.queue().group())
                .setMemberId(member.memberId())
                .setShareSessionEpoch(nextEpoch())
                .setShareAcquireMode(RECORD_LIMIT)
                .setMaxRecords(maxRecords)
                .setBatchSize(maxRecords)
                .setMaxWaitMs(waitMs)
                .setMinBytes(1)
                .setMaxBytes(MAX_BYTES);
        // A later request ends the fetch, perhaps before it has looked at every partition.
        int nextAfterThis = epoch;
        connection.send(
                new ShareFetchRequest.Builder(request),
                TIMEOUT_MS,
                ShareFetchResponse.class,
                response -> {
                    fetching = Fetching.NO;
                    ShareFetchResponseData data = response.data();
                    boolean valid = goesOn(data.errorCode(), data.errorMessage());
                    done.accept(new Fetched(
                            valid ? records(data, waitMs, epoch != nextAfterThis) : List.of(),
                            data.acquisitionLockTimeoutMs()));
                },
                failure -> {
                    fetching = Fetching.NO;
                    broke(failure);
                    done.accept(new Fetched(List.of(), 0));
                });
    }

    /** A request names only the partitions that have come or gone. */
    private ShareFetchRequestData naming(Set<Integer> partitions) {
        var request = new ShareFetchRequestData();
        var added = new ShareFetchRequestData.FetchTopic().setTopicId(topicId);
        partitions.stream()
                .filter(partition -> !told.contains(partition))
                .forEach(partition -> added.partitions()
                        .add(new ShareFetchRequestData.FetchPartition().setPartitionIndex(partition)));
        if (!added.partitions().isEmpty()) {
            request.topics().add(added);
        }
        List<Integer> gone = told.stream()
                .filter(partition -> !partitions.contains(partition))
                .toList();
        if (!gone.isEmpty()) {
            request.forgottenTopicsData()
                    .add(new ShareFetchRequestData.ForgottenTopic()
                            .setTopicId(topicId)
                            .setPartitions(gone));
        }
        told = partitions;
        return request;
    }

    private List<ConsumerRecord<byte[], byte[]>> records(ShareFetchResponseData data, int waitMs, boolean interrupted) {
        List<ConsumerRecord<byte[], byte[]>> records = new ArrayList<>();
        List<String> failures = new ArrayList<>();
        data.responses()
                .forEach(topic -> topic.partitions()
                        .forEach(answer -> read(answer, records)
                                .ifPresent(reason ->
                                        failures.add("partition " + answer.partitionIndex() + ": " + reason))));
        long nowMs = MemberContext.nowMs();
        // Markers and gaps are progress too, and records may follow them.
        if (!records.isEmpty() || (failures.isEmpty() && hasAcquired(data))) {
            pace.gave(nowMs);
        } else if (!failures.isEmpty()) {
            pace.failed(failures.get(0), nowMs);
        } else if (!interrupted) {
            pace.wasEmpty(waitMs == 0, nowMs);
        }
        return records;
    }

    private static boolean hasAcquired(ShareFetchResponseData data) {
        return data.responses().stream()
                .flatMap(topic -> topic.partitions().stream())
                .anyMatch(answer -> !answer.acquiredRecords().isEmpty());
    }

    /** Adds a partition's records, or returns why it has none. */
    private Optional<String> read(
            ShareFetchResponseData.PartitionData answer, List<ConsumerRecord<byte[], byte[]>> records) {
        if (answer.errorCode() != Errors.NONE.code()) {
            return Optional.of(member.failed(Errors.forCode(answer.errorCode()), answer.errorMessage()));
        }
        try {
            AcquiredRecords acquired = new AcquiredRecords(member.queue().topic(), answer);
            acquired.gaps.forEach(verdicts::add);
            // If a lock expired while its acknowledgement was on the way, that acknowledgement meets this delivery.
            acquired.records.stream()
                    .filter(record -> !verdicts.isInFlight(new Place(record.partition(), record.offset())))
                    .forEach(records::add);
            return Optional.empty();
        } catch (KafkaException damaged) {
            // The locks expire, and at the delivery limit the records count as failed.
            log.warn(
                    "share group {} cannot read a batch of {}-{}: {}",
                    member.queue().group(),
                    member.queue().topic(),
                    answer.partitionIndex(),
                    damaged.getMessage());
            return Optional.of("a batch is damaged");
        }
    }

    private int nextEpoch() {
        int next = epoch;
        epoch = epoch == Integer.MAX_VALUE ? 1 : epoch + 1;
        return next;
    }

    private boolean goesOn(short errorCode, @Nullable String message) {
        Errors error = Errors.forCode(errorCode);
        if (!ended && error != Errors.NONE) {
            String words = member.failed(error, message);
            end(
                    words,
                    QueueErrors.lasting(member.queue(), error, message).orElseGet(() -> QueueErrors.leaseOver(words)));
        }
        return !ended;
    }

    private void broke(KafkaException failure) {
        if (!ended) {
            end(member.failed(failure));
        }
    }

    /** Closes the connection, whereupon the leader releases what the member holds. */
    void end(String reason) {
        end(reason, QueueErrors.unconfirmed(reason));
    }

    private void end(String reason, HttpError refusal) {
        ended = true;
        connection.close();
        pace.failed(reason, MemberContext.nowMs());
        member.leases().endAll(holder -> holder.session() == this);
        verdicts.end(refusal);
    }
}
