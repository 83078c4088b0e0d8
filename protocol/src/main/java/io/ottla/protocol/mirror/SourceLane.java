package io.ottla.protocol.mirror;

import io.ottla.actors.metadata.MirroredPartition.Trouble;
import io.ottla.actors.partition.state.ByteRate;
import io.ottla.actors.partition.state.mirror.SourceAnswer;
import io.ottla.actors.partition.state.mirror.SourceAnswer.Problem;
import io.ottla.protocol.fetch.CopyFacts;
import io.ottla.storage.epoch.EpochEndOffset;
import java.net.InetSocketAddress;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.BiConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.message.DescribeConfigsResponseData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.message.OffsetForLeaderEpochResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.requests.ListOffsetsRequest;

/** One connection that fetches some of the partitions of one source broker. */
final class SourceLane {
    private static final int LONG_POLL_MS = 500;

    /** How long a fetch waits for partitions that are appending, and how long the source may then hold it. */
    private static final int LINGER_MS = 10;

    /** A partition that has not asked again for this long no longer shortens the others' fetches. */
    private static final long EXPECTED_BACK_MS = 500;

    private static final long MAX_QUOTA_PAUSE_MS = 30_000;

    private final SourceContext context;
    private final SourceSession session;
    private final ByteRate rate;
    private final BiConsumer<SourcePartition, Problem> reroute;
    private final Set<SourcePartition> members = new HashSet<>();

    /** The members that wait for an answer, longest first. */
    private final Set<SourcePartition> due = new LinkedHashSet<>();

    /** The members that were answered recently, with the time. */
    private final Map<SourcePartition, Long> appending = new LinkedHashMap<>();

    private List<SourcePartition> fetching = List.of();
    private long lingerUntilMs;
    private long pausedUntilMs;

    /** {@code reroute} takes the waiting partitions that this lane cannot serve. */
    SourceLane(
            SourceContext context,
            InetSocketAddress address,
            ByteRate rate,
            BiConsumer<SourcePartition, Problem> reroute) {
        this.context = context;
        this.rate = rate;
        this.reroute = reroute;
        this.session = new SourceSession(context, address, this::close);
        lingerUntilMs = context.nowMs();
        pausedUntilMs = lingerUntilMs;
    }

    void add(SourcePartition partition) {
        if (members.add(partition)) {
            partition.lane = this;
            partition.need = SourcePartition.Need.EPOCH_END;
            partition.settingsReadAtMs = OptionalLong.empty();
        }
        appending.remove(partition);
        due.add(partition);
    }

    /** The connection closes with the last member, and the lane must not be used again. */
    void remove(SourcePartition partition) {
        partition.lane = null;
        members.remove(partition);
        appending.remove(partition);
        due.remove(partition);
        if (members.isEmpty()) {
            session.close();
        }
    }

    boolean isClosed() {
        return members.isEmpty();
    }

    void close(Problem problem) {
        // An unusable response fails only a partition that was fetched alone (safety rule L15).
        boolean unusable = problem.kind() == Trouble.Kind.FAILED && !fetching.isEmpty();
        stillDue(fetching).forEach(partition -> partition.isolated |= unusable);
        for (SourcePartition partition : List.copyOf(due)) {
            boolean mayBeHealthy = unusable && !fetching.equals(List.of(partition));
            fail(partition, mayBeHealthy ? Problem.lost(problem.reason()) : problem);
        }
        List.copyOf(members).forEach(this::remove);
    }

    /** Sends the next request if possible. Returns the milliseconds after which to call again. */
    long advance(int maxBytes) {
        if (due.isEmpty() || !session.prepare()) {
            return Long.MAX_VALUE;
        }
        long nowMs = context.nowMs();
        long untilMs = appending.isEmpty() ? pausedUntilMs : Math.max(pausedUntilMs, lingerUntilMs);
        long waitMs = Math.max(untilMs - nowMs, throttleMs(nowMs));
        if (waitMs > 0) {
            return waitMs;
        }
        boolean fetchComparesEpochs = session.version(ApiKeys.FETCH) >= SourceRequests.FETCH_COMPARES_EPOCHS;
        for (SourcePartition partition : needing(SourcePartition.Need.EPOCH_END)) {
            if (fetchComparesEpochs || partition.position.lastEpoch() < 0) {
                partition.need = SourcePartition.Need.RECORDS;
            }
        }
        List<SourcePartition> unchecked = needing(SourcePartition.Need.EPOCH_END);
        List<SourcePartition> outOfRange = needing(SourcePartition.Need.OFFSETS);
        if (session.offers(ApiKeys.DESCRIBE_CONFIGS) && due.stream().anyMatch(each -> each.needsSettings(nowMs))) {
            readSettings(List.copyOf(due));
        } else if (!unchecked.isEmpty()) {
            compareEpochs(unchecked);
        } else if (!outOfRange.isEmpty()) {
            listOffsets(outOfRange);
        } else {
            SourcePartition first = due.iterator().next();
            fetching = first.isolated ? List.of(first) : List.copyOf(due);
            fetch(fetching, maxBytes, nowMs);
        }
        return Long.MAX_VALUE;
    }

    private long throttleMs(long nowMs) {
        long limit = context.settings().bytesPerSecond();
        return limit == Long.MAX_VALUE ? 0 : rate.waitMs(limit, nowMs);
    }

    private List<SourcePartition> needing(SourcePartition.Need need) {
        return due.stream().filter(partition -> partition.need == need).toList();
    }

    /** Leaves out the partitions that were closed during the request. */
    private List<SourcePartition> stillDue(List<SourcePartition> asked) {
        return asked.stream().filter(due::contains).toList();
    }

    private void readSettings(List<SourcePartition> asked) {
        session.send(SourceRequests.compaction(asked), response -> {
            var topics = SourceResponses.settings((DescribeConfigsResponseData) response.body());
            for (SourcePartition partition : stillDue(asked)) {
                DescribeConfigsResponseData.DescribeConfigsResult found = topics.get(partition.name.topic());
                short error = found == null ? Errors.NONE.code() : found.errorCode();
                if (Errors.forCode(error).exception() instanceof RetriableException) {
                    fail(partition, SourceResponses.problem(error));
                } else {
                    // The keeper reports a source that refuses its settings. The mirror's own then count.
                    partition.tombstonesMs = found == null ? OptionalLong.empty() : SourceResponses.tombstonesMs(found);
                    partition.keepsAll = found != null && SourceResponses.keepsAll(found);
                    partition.settingsReadAtMs = OptionalLong.of(context.nowMs());
                }
            }
        });
    }

    private void compareEpochs(List<SourcePartition> asked) {
        session.send(SourceRequests.epochEnds(asked), response -> {
            var ends = SourceResponses.epochEnds((OffsetForLeaderEpochResponseData) response.body());
            for (SourcePartition partition : stillDue(asked)) {
                OffsetForLeaderEpochResponseData.EpochEndOffset end = ends.get(partition.name);
                if (end == null || end.errorCode() != Errors.NONE.code()) {
                    fail(partition, end == null ? SourceResponses.OMITTED : SourceResponses.problem(end.errorCode()));
                } else if (end.leaderEpoch() == partition.position.lastEpoch()
                        && end.endOffset() >= partition.position.offset()) {
                    partition.need = SourcePartition.Need.RECORDS;
                } else {
                    answer(partition, diverging(end.leaderEpoch(), end.endOffset()));
                }
            }
        });
    }

    private void listOffsets(List<SourcePartition> asked) {
        session.send(SourceRequests.offsets(asked, ListOffsetsRequest.EARLIEST_TIMESTAMP), first -> {
            Map<TopicPartition, Long> starts = SourceResponses.offsets((ListOffsetsResponseData) first.body());
            session.send(SourceRequests.offsets(asked, ListOffsetsRequest.LATEST_TIMESTAMP), second -> {
                Map<TopicPartition, Long> ends = SourceResponses.offsets((ListOffsetsResponseData) second.body());
                for (SourcePartition partition : stillDue(asked)) {
                    Long start = starts.get(partition.name);
                    Long end = ends.get(partition.name);
                    if (start == null || end == null) {
                        fail(partition, Problem.lost("The source does not list the partition's offsets."));
                    } else {
                        partition.need = SourcePartition.Need.EPOCH_END;
                        answer(partition, new SourceAnswer.OutOfRange(start, end));
                    }
                }
            });
        });
    }

    private void fetch(List<SourcePartition> asked, int maxBytes, long nowMs) {
        appending.values().removeIf(sinceMs -> nowMs - sinceMs > EXPECTED_BACK_MS);
        boolean settled = appending.isEmpty() && asked.stream().allMatch(SourcePartition::wasAnswered);
        boolean allHaveIds = asked.stream().noneMatch(partition -> partition.sourceTopicId.equals(Uuid.ZERO_UUID));
        int newest = allHaveIds ? SourceRequests.FETCH_BY_ID : SourceRequests.FETCH_COMPARES_EPOCHS;
        short version = (short) Math.min(newest, session.version(ApiKeys.FETCH));
        session.send(
                SourceRequests.fetch(asked, version, maxBytes, settled ? LONG_POLL_MS : LINGER_MS),
                version,
                response -> fetched(stillDue(asked), response, nowMs));
    }

    private void fetched(List<SourcePartition> asked, SourceNetwork.Response response, long sentMs) {
        FetchResponseData body = (FetchResponseData) response.body();
        Map<TopicPartition, FetchResponseData.PartitionData> found = SourceResponses.fetched(body, asked);
        long bytes = found.values().stream()
                .mapToLong(data -> SourceResponses.records(data).sizeInBytes())
                .sum();
        long nowMs = context.nowMs();
        rate.moved(bytes, context.settings().bytesPerSecond(), nowMs);
        lingerUntilMs = nowMs + LINGER_MS;
        // A source that answers at once with nothing must not cause a busy loop.
        pausedUntilMs = Math.max(
                bytes == 0 ? sentMs + LINGER_MS : nowMs, nowMs + Math.min(body.throttleTimeMs(), MAX_QUOTA_PAUSE_MS));
        for (SourcePartition partition : asked) {
            FetchResponseData.PartitionData data = found.get(partition.name);
            if (data != null) {
                deliver(partition, data, response, bytes > 0);
            } else if (body.throttleTimeMs() <= 0) {
                fail(partition, SourceResponses.OMITTED);
            }
        }
        fetching = List.of();
    }

    private void deliver(
            SourcePartition partition,
            FetchResponseData.PartitionData data,
            SourceNetwork.Response response,
            boolean anyRecords) {
        MemoryRecords records = SourceResponses.records(data);
        SourceAnswer batches = new SourceAnswer.Batches(
                records,
                data.logStartOffset(),
                data.highWatermark(),
                partition.leaderEpoch,
                partition.tombstonesMs,
                partition.keepsAll,
                CopyFacts.of(data).arrivals());
        // A partition for which the response had no room keeps its place at the front.
        boolean crowdedOut = anyRecords && data.highWatermark() > partition.position.offset();
        if (data.errorCode() == Errors.OFFSET_OUT_OF_RANGE.code()) {
            partition.need = SourcePartition.Need.OFFSETS;
        } else if (data.errorCode() != Errors.NONE.code()) {
            fail(partition, SourceResponses.problem(data.errorCode()));
        } else if (data.divergingEpoch().epoch() >= 0) {
            answer(
                    partition,
                    diverging(
                            data.divergingEpoch().epoch(), data.divergingEpoch().endOffset()));
        } else if (records.sizeInBytes() > 0) {
            partition.hold(response);
            answer(partition, batches);
        } else if (!crowdedOut && partition.needsHeartbeat(context.nowMs())) {
            answer(partition, batches);
        }
    }

    private static SourceAnswer diverging(int epoch, long endOffset) {
        return new SourceAnswer.Diverging(new EpochEndOffset(epoch, endOffset));
    }

    private void answer(SourcePartition partition, SourceAnswer answer) {
        due.remove(partition);
        appending.put(partition, context.nowMs());
        partition.answer(answer, context);
    }

    private void fail(SourcePartition partition, Problem problem) {
        remove(partition);
        reroute.accept(partition, problem);
    }
}
