package io.ottla.coordinators.group.state;

import java.util.OptionalLong;
import org.apache.kafka.common.TopicPartition;

/** What decides whether an offset stays beyond its retention (safety rule S2). */
public interface OlderOffsets {
    /** None stays, as in Kafka. */
    OlderOffsets EXPIRE = new OlderOffsets() {
        @Override
        public boolean mayStay() {
            return false;
        }

        @Override
        public OptionalLong logStart(TopicPartition partition) {
            return OptionalLong.empty();
        }
    };

    /** False if an operator has set the retention, and while the heap is short. */
    boolean mayStay();

    /** Where the partition's log began some time ago; empty if that is not known. */
    OptionalLong logStart(TopicPartition partition);
}
