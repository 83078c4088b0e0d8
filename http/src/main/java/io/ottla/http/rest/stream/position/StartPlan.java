package io.ottla.http.rest.stream.position;

import io.ottla.web.endpoint.HttpError;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToLongBiFunction;

/**
 * Where a stream begins in each partition.
 *
 * @param earlierEpochs the partitions whose leader has changed since the reader's position, with the epoch of that position. The leader
 *     must confirm that it has the records before the offset
 * @param wholeAtSeconds see {@link Position#wholeAtSeconds}
 * @param gap what the reader has missed, if anything
 */
public record StartPlan(
        Map<Integer, Long> offsets, Map<Integer, Integer> earlierEpochs, long wholeAtSeconds, Optional<Gap> gap) {
    /**
     * Plans a start.
     *
     * @param atTime for a {@link StreamStart.Time}, the offsets of the partitions that have a record of that time or later
     * @throws HttpError with 400 for the position of another topic
     */
    public static StartPlan of(StreamStart start, TopicBounds bounds, Map<Integer, Long> atTime, long nowSeconds) {
        long wholeAt = bounds.tombstoneMs().isPresent() ? nowSeconds : 0;
        if (start instanceof StreamStart.Resumed resumed) {
            return resumed(resumed.position(), bounds, wholeAt);
        }
        ToLongBiFunction<Integer, TopicBounds.Range> first = (partition, range) -> {
            if (start instanceof StreamStart.Offset from) {
                return range.nearest(from.offset());
            }
            return start instanceof StreamStart.Beginning
                    ? range.first()
                    : range.nearest(atTime.getOrDefault(partition, range.readable()));
        };
        Map<Integer, Long> offsets = new HashMap<>();
        bounds.partitions().forEach((partition, range) -> offsets.put(partition, first.applyAsLong(partition, range)));
        return new StartPlan(offsets, Map.of(), wholeAt, Optional.empty());
    }

    /** The position at which the stream begins. */
    public Position position(TopicBounds bounds, Optional<Position.Topic> topic) {
        Position position = Position.of(topic, offsets);
        bounds.partitions()
                .forEach((partition, range) ->
                        position.setEpoch(partition, earlierEpochs.getOrDefault(partition, range.epoch())));
        position.setWholeAt(wholeAtSeconds);
        return position;
    }

    /** A list of offsets shows neither a new topic nor where a log was cut. With an offset beyond the end, all is read again. */
    private static StartPlan resumed(Position position, TopicBounds bounds, long nowSeconds) {
        Optional<Position.Topic> named = position.topic();
        if (named.filter(topic -> topic.nameHash() != bounds.topic().nameHash()).isPresent()) {
            throw HttpError.of(400, "The position belongs to another topic than " + bounds.name());
        }
        boolean recreated = !position.isOf(bounds.topic());
        boolean restarts = recreated
                || (named.isEmpty()
                        && bounds.partitions().entrySet().stream()
                                .anyMatch(one -> position.offset(one.getKey()).orElse(0)
                                        > one.getValue().end()));
        Map<Integer, Long> offsets = new HashMap<>();
        Map<Integer, Integer> epochs = new HashMap<>();
        List<Gap.Move> moves = new ArrayList<>();
        List<Gap.Move> unread = new ArrayList<>();
        bounds.partitions().forEach((partition, range) -> {
            // A position that a stream has written leaves out only partitions that were added since.
            long wanted = position.offset(partition).orElse(named.isPresent() ? 0 : range.first());
            long start = restarts || wanted != range.nearest(wanted) ? range.first() : wanted;
            int epoch = position.epoch(partition);
            offsets.put(partition, start);
            if (start != wanted || recreated) {
                // The message names the first.
                moves.add(wanted > range.end() ? 0 : moves.size(), new Gap.Move(partition, wanted, start));
            } else if (epoch != Position.NO_EPOCH && epoch < range.epoch() && start > range.first()) {
                epochs.put(partition, epoch);
            }
            if (start < range.end()) {
                unread.add(new Gap.Move(partition, start, start));
            }
        });
        long wholeAt = position.wholeAtSeconds();
        if (!moves.isEmpty()) {
            Gap gap = new Gap(recreated ? Gap.Cause.TOPIC_RECREATED : Gap.Cause.RECORDS_GONE, moves);
            return new StartPlan(offsets, epochs, nowSeconds, Optional.of(gap));
        }
        if (unread.isEmpty() || wholeAt == 0 || nowSeconds == 0) {
            return new StartPlan(offsets, epochs, nowSeconds, Optional.empty());
        }
        return (nowSeconds - wholeAt) * 1_000 > bounds.tombstoneMs().orElseThrow()
                ? new StartPlan(offsets, epochs, nowSeconds, Optional.of(new Gap(Gap.Cause.DELETIONS_EXPIRED, unread)))
                : new StartPlan(offsets, epochs, wholeAt, Optional.empty());
    }
}
