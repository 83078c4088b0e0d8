package io.ottla.protocol.api.share;

import io.ottla.coordinators.delivery.ShareCounters;
import io.ottla.coordinators.delivery.ShareCounters.Event;
import io.ottla.coordinators.delivery.ShareDelivery;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.common.protocol.Errors;

/** Counts one share fetch or acknowledgement once for each of its topics. Used by one thread, and thrown away. */
final class ShareTopicCount {
    private final Map<String, Boolean> failedByTopic = new HashMap<>();

    /** Notes how one partition has fared. */
    void note(ShareTarget target, short errorCode) {
        note(target.topic(), errorCode);
    }

    /** Notes how one partition of the named topic has fared. The name is empty for an unknown topic. */
    void note(String topic, short errorCode) {
        failedByTopic.merge(topic, errorCode != Errors.NONE.code(), Boolean::logicalOr);
    }

    /** Counts a fetch. The node's total is counted when a request arrives. */
    void countFetch(ShareDelivery shares) {
        count(shares, Event.FETCH, Event.FAILED_FETCH);
    }

    /** Counts a ShareAcknowledge request. The node's total is counted when a request arrives. */
    void countAcknowledgement(ShareDelivery shares) {
        count(shares, Event.ACKNOWLEDGE, Event.FAILED_ACKNOWLEDGE);
    }

    /** Counts the acknowledgement that a fetch or a call on leases has carried, if it has. */
    void countCarriedAcknowledgement(ShareDelivery shares) {
        if (!failedByTopic.isEmpty()) {
            shares.counters().add(Event.ACKNOWLEDGE, 1);
            countAcknowledgement(shares);
        }
    }

    private void count(ShareDelivery shares, Event all, Event failure) {
        shares.counters().add(failure, failedByTopic.containsValue(true) ? 1 : 0);
        failedByTopic.forEach((topic, failed) -> {
            if (!topic.isEmpty()) {
                ShareCounters counters = shares.topicCounters().of(topic);
                counters.add(all, 1);
                counters.add(failure, failed ? 1 : 0);
            }
        });
    }
}
