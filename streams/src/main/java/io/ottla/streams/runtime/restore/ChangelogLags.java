package io.ottla.streams.runtime.restore;

import io.ottla.streams.runtime.Interval;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.Function;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.utils.Time;

/** Asks for an unknown lag only once a second, because the consumer logs each such call. */
final class ChangelogLags {
    private static final long RETRY_MS = 1_000;

    private final Map<TopicPartition, Interval> unknown = new HashMap<>();
    private final Time time;
    private final Function<TopicPartition, OptionalLong> currentLag;

    ChangelogLags(Time time, Function<TopicPartition, OptionalLong> currentLag) {
        this.time = time;
        this.currentLag = currentLag;
    }

    OptionalLong of(TopicPartition changelog) {
        Interval retry = unknown.get(changelog);
        if (retry != null && !retry.due()) {
            return OptionalLong.empty();
        }
        OptionalLong lag = currentLag.apply(changelog);
        if (lag.isPresent()) {
            forget(changelog);
        } else {
            unknown.put(changelog, new Interval(time, RETRY_MS));
        }
        return lag;
    }

    void forget(TopicPartition changelog) {
        unknown.remove(changelog);
    }
}
