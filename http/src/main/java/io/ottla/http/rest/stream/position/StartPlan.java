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
 * @param gap why that is not where the reader wanted to go on, if so
 */
public record StartPlan(Map<Integer, Long> offsets, Optional<Gap> gap) {
    /**
     * Plans a start.
     *
     * @param atTime for a {@link StreamStart.Time}, the offsets of the partitions that have a record of that time or later
     * @throws HttpError with 400 for the position of another topic
     */
    public static StartPlan of(StreamStart start, TopicBounds bounds, Map<Integer, Long> atTime) {
        if (start instanceof StreamStart.Resumed resumed) {
            return resumed(resumed.position(), bounds);
        }
        if (start instanceof StreamStart.Offset from) {
            return each(bounds, (partition, range) -> range.nearest(from.offset()));
        }
        if (start instanceof StreamStart.Time) {
            return each(bounds, (partition, range) -> range.nearest(atTime.getOrDefault(partition, range.readable())));
        }
        return each(bounds, (partition, range) -> start instanceof StreamStart.End ? range.readable() : range.first());
    }

    private static StartPlan each(TopicBounds bounds, ToLongBiFunction<Integer, TopicBounds.Range> start) {
        Map<Integer, Long> offsets = new HashMap<>();
        bounds.partitions().forEach((partition, range) -> offsets.put(partition, start.applyAsLong(partition, range)));
        return new StartPlan(offsets, Optional.empty());
    }

    /** A partition that has lost its last records may have others at those offsets by now, so it is read from its beginning. */
    private static StartPlan resumed(Position position, TopicBounds bounds) {
        Optional<Position.Topic> named = position.topic();
        if (named.filter(topic -> topic.nameHash() != bounds.topic().nameHash()).isPresent()) {
            throw HttpError.of(400, "The position belongs to another topic than " + bounds.name());
        }
        boolean recreated =
                named.filter(topic -> !topic.id().equals(bounds.id())).isPresent();
        // A list of offsets names no topic. An offset beyond the end is its only sign of a new one.
        boolean restarts = recreated
                || (named.isEmpty()
                        && bounds.partitions().entrySet().stream()
                                .anyMatch(one -> position.offset(one.getKey()).orElse(0)
                                        > one.getValue().end()));
        Map<Integer, Long> offsets = new HashMap<>();
        List<Gap.Move> moves = new ArrayList<>();
        bounds.partitions().forEach((partition, range) -> {
            // A position that a stream has written leaves out only partitions that were added since.
            long wanted = position.offset(partition).orElse(named.isPresent() ? 0 : range.first());
            long start = restarts || wanted != range.nearest(wanted) ? range.first() : wanted;
            offsets.put(partition, start);
            if (start != wanted || recreated) {
                moves.add(new Gap.Move(partition, wanted, start));
            }
        });
        return new StartPlan(offsets, moves.isEmpty() ? Optional.empty() : Optional.of(new Gap(recreated, moves)));
    }
}
