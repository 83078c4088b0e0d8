package io.ottla.http.rest.queue;

import io.ottla.clients.BrokerConnection;
import io.ottla.http.rest.queue.state.FetchBackoff;
import io.ottla.limits.conventions.OwnField;
import io.ottla.web.endpoint.HttpError;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ShareAcknowledgeRequestData;
import org.apache.kafka.common.message.ShareFetchRequestData;
import org.apache.kafka.common.message.ShareFetchResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ShareAcknowledgeRequest;
import org.apache.kafka.common.requests.ShareAcknowledgeResponse;
import org.apache.kafka.common.requests.ShareFetchRequest;
import org.apache.kafka.common.requests.ShareFetchResponse;
import org.jspecify.annotations.Nullable;

/**
 * A member's share session at one leader. It has its own connection, because a broker answers in order and a fetch may wait.
 * The session and its locks end with that connection.
 */
final class LeaderSession {
    private static final int TIMEOUT_MS = 20_000;
    private static final int MAX_BYTES = 1 << 20;

    /** The acquire mode that gives no more records than were asked for (KIP-1206). */
    private static final byte RECORD_LIMIT = 1;

    /** A session that has leases sends a request this often, because an idle connection would be closed. */
    private static final long KEEP_ALIVE_MS = 1_000;

    final Node leader;
    final FetchBackoff backoff;
    final AcknowledgementSender acknowledgements;

    private final MemberContext member;
    private final Uuid topicId;
    private final BrokerConnection connection;
    private FetchedRecords fetched;
    private Set<Integer> inSession = Set.of();
    private int epoch;
    private long sentAtMs;
    private Fetching fetching = Fetching.NO;
    private boolean ended;

    private enum Fetching {
        NO,
        BRIEFLY,
        /** The fetch waits at the leader, and an acknowledgement ends it. */
        WAITING
    }

    LeaderSession(MemberContext member, Uuid topicId, Node leader, FetchBackoff backoff) {
        this.member = member;
        this.topicId = topicId;
        this.leader = leader;
        this.backoff = backoff;
        this.acknowledgements = new AcknowledgementSender(member);
        this.fetched = new FetchedRecords(member, acknowledgements, new ShareFetchResponseData());
        this.connection = member.connections().open(leader);
    }

    boolean hasEnded() {
        return ended;
    }

    /** Whether it has sent no fetch yet. */
    boolean isNew() {
        return epoch == 0;
    }

    boolean isFetching() {
        return fetching != Fetching.NO;
    }

    boolean canFetch(long nowMs) {
        return !isFetching() && !fetched.hasNext() && nowMs >= backoff.dueMs() && connection.isReady();
    }

    /** The records of the last fetch that no worker has taken yet. */
    FetchedRecords fetched() {
        return fetched;
    }

    /** Notices a broken connection, and sends the acknowledgements that are due. */
    void step(long nowMs) {
        connection.failure().ifPresent(this::onDisconnect);
        if (nowMs - fetched.atMs > fetched.lockMs / 2) {
            fetched.release();
        }
        if (!ended && fetching != Fetching.BRIEFLY) {
            acknowledgements
                    .next(topicId, nowMs)
                    .or(() -> keepAlive(nowMs))
                    .ifPresent(request -> connection.send(
                            new ShareAcknowledgeRequest.Builder(request.setShareSessionEpoch(nextEpoch())),
                            TIMEOUT_MS,
                            ShareAcknowledgeResponse.class,
                            response -> {
                                if (checkSession(
                                        response.data().errorCode(),
                                        response.data().errorMessage())) {
                                    acknowledgements.answered(response.data(), MemberContext.nowMs());
                                }
                            },
                            this::onDisconnect));
        }
    }

    private Optional<ShareAcknowledgeRequestData> keepAlive(long nowMs) {
        boolean due = epoch > 0
                && nowMs - sentAtMs >= KEEP_ALIVE_MS
                && !isFetching()
                && connection.isReady()
                && acknowledgements.isEmpty()
                && !member.leases().isEmpty();
        return due ? Optional.of(acknowledgements.emptyRequest()) : Optional.empty();
    }

    /** Acquires at most so many records; for {@code busy} workers, none that must run alone. {@code done} always runs, also if the fetch fails. */
    void fetch(Set<Integer> partitions, int maxRecords, int waitMs, boolean busy, Runnable done) {
        fetching = waitMs > 0 ? Fetching.WAITING : Fetching.BRIEFLY;
        var request = withChangedPartitions(partitions)
                .setGroupId(member.queue().group())
                .setMemberId(member.memberId())
                .setShareSessionEpoch(nextEpoch())
                .setShareAcquireMode(RECORD_LIMIT)
                .setMaxRecords(maxRecords)
                .setBatchSize(maxRecords)
                .setMaxWaitMs(waitMs)
                .setMinBytes(1)
                .setMaxBytes(MAX_BYTES);
        // A named member's records must be released when it is deleted. So they stay locks, which end with its session.
        OwnField.put(request, (byte) (LeaderTerms.WANTS_CUT
                | LeaderTerms.TRUSTS_RELEASES
                | (busy ? LeaderTerms.IS_BUSY : 0)
                | (member.queue().member().isEmpty() ? LeaderTerms.WANTS_LEASES : 0)));
        // A later request ends the fetch, perhaps before it has looked at every partition.
        int nextAfterThis = epoch;
        connection.send(
                new ShareFetchRequest.Builder(request),
                TIMEOUT_MS,
                ShareFetchResponse.class,
                response -> {
                    fetching = Fetching.NO;
                    ShareFetchResponseData data = response.data();
                    if (checkSession(data.errorCode(), data.errorMessage())) {
                        fetched = new FetchedRecords(member, acknowledgements, data);
                        updateBackoff(waitMs, epoch == nextAfterThis && maxRecords > 0);
                    }
                    done.run();
                },
                failure -> {
                    fetching = Fetching.NO;
                    onDisconnect(failure);
                    done.run();
                });
    }

    /** A request with the partitions that were added to the session or removed from it since the last one. */
    private ShareFetchRequestData withChangedPartitions(Set<Integer> partitions) {
        var request = new ShareFetchRequestData();
        var added = new ShareFetchRequestData.FetchTopic().setTopicId(topicId);
        // A leader begins with the first partition named, and the session of a seldom worker may end after one fetch.
        List<Integer> shuffled = new ArrayList<>(partitions);
        Collections.shuffle(shuffled);
        shuffled.stream()
                .filter(partition -> !inSession.contains(partition))
                .forEach(partition -> added.partitions()
                        .add(new ShareFetchRequestData.FetchPartition().setPartitionIndex(partition)));
        if (!added.partitions().isEmpty()) {
            request.topics().add(added);
        }
        List<Integer> gone = inSession.stream()
                .filter(partition -> !partitions.contains(partition))
                .toList();
        if (!gone.isEmpty()) {
            request.forgottenTopicsData()
                    .add(new ShareFetchRequestData.ForgottenTopic()
                            .setTopicId(topicId)
                            .setPartitions(gone));
        }
        inSession = partitions;
        return request;
    }

    private void updateBackoff(int waitMs, boolean lookedEverywhere) {
        long nowMs = MemberContext.nowMs();
        // Markers and gaps are progress too, and records may follow them.
        if (fetched.hasNext() || (fetched.failures.isEmpty() && fetched.hasAcquired())) {
            backoff.hadRecords(nowMs);
        } else if (!fetched.failures.isEmpty()) {
            backoff.failed(fetched.failures.get(0), nowMs);
        } else if (lookedEverywhere) {
            backoff.wasEmpty(waitMs == 0, nowMs);
        }
    }

    private int nextEpoch() {
        sentAtMs = MemberContext.nowMs();
        int next = epoch;
        epoch = epoch == Integer.MAX_VALUE ? 1 : epoch + 1;
        return next;
    }

    private boolean checkSession(short errorCode, @Nullable String message) {
        Errors error = Errors.forCode(errorCode);
        if (!ended && error != Errors.NONE) {
            String words = member.failed(error, message);
            end(
                    words,
                    QueueErrors.nonRetriable(member.queue(), error, message)
                            .orElseGet(() -> QueueErrors.leaseOver(words)));
        }
        return !ended;
    }

    private void onDisconnect(KafkaException failure) {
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
        fetched.close();
        backoff.failed(reason, MemberContext.nowMs());
        member.leases().endAll(holder -> holder.session() == this);
        acknowledgements.end(refusal);
    }
}
