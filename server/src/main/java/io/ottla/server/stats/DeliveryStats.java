package io.ottla.server.stats;

import io.ottla.coordinators.delivery.NamedCounters;
import io.ottla.coordinators.delivery.ShareCounters;
import io.ottla.coordinators.delivery.ShareCounters.Event;
import io.ottla.coordinators.delivery.ShareDelivery;
import io.ottla.coordinators.delivery.SharePartitionStats;
import io.ottla.coordinators.delivery.state.AcknowledgementType;
import io.ottla.coordinators.delivery.state.DeliveryTally;
import io.ottla.coordinators.delivery.state.Stall;
import io.ottla.coordinators.share.StateWrites;
import io.ottla.web.metrics.ShareStats;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The counters of this node's share sessions and share partitions. Does not block. */
final class DeliveryStats {
    private DeliveryStats() {}

    static ShareStats of(ShareDelivery shares) {
        ShareCounters counters = shares.counters();
        StateWrites writes = shares.states().writes();
        return new ShareStats(
                traffic(counters),
                byName(shares.topicCounters(), DeliveryStats::traffic),
                new ShareStats.Sessions(
                        shares.sessionCount(), shares.sessionPartitionCount(), counters.count(Event.SESSION_EVICTION)),
                Map.of(
                        "Accept",
                        counters.count(AcknowledgementType.ACCEPT),
                        "Release",
                        counters.count(AcknowledgementType.RELEASE),
                        "Reject",
                        counters.count(AcknowledgementType.REJECT),
                        "Renew",
                        counters.count(AcknowledgementType.RENEW)),
                counters.count(Event.LOCK_TIMEOUT),
                counters.count(Event.LOAD),
                counters.count(Event.LOAD_TIME_MS),
                letters(counters),
                byName(shares.groupCounters(), DeliveryStats::letters),
                new ShareStats.StateWrites(writes.total(), writes.meanMs(), writes.maxMs()),
                shares.stats().stream().map(DeliveryStats::partition).toList());
    }

    private static <T> Map<String, T> byName(NamedCounters named, Function<ShareCounters, T> read) {
        return named.all().entrySet().stream()
                .collect(Collectors.toMap(Map.Entry::getKey, one -> read.apply(one.getValue())));
    }

    private static ShareStats.Traffic traffic(ShareCounters counters) {
        return new ShareStats.Traffic(
                calls(counters, Event.FETCH, Event.FAILED_FETCH),
                calls(counters, Event.ACKNOWLEDGE, Event.FAILED_ACKNOWLEDGE));
    }

    private static ShareStats.Letters letters(ShareCounters counters) {
        return new ShareStats.Letters(
                counters.count(Event.DEAD_LETTER),
                calls(counters, Event.DEAD_LETTER_WRITE, Event.FAILED_DEAD_LETTER_WRITE));
    }

    private static ShareStats.Calls calls(ShareCounters counters, Event all, Event failed) {
        return new ShareStats.Calls(counters.count(all), counters.count(failed));
    }

    private static ShareStats.Partition partition(SharePartitionStats stats) {
        Optional<DeliveryTally> tally = stats.tally();
        return new ShareStats.Partition(
                stats.group(),
                stats.partition().topic(),
                stats.partition().partition(),
                tally.map(counted -> counted.endOffset() - counted.startOffset())
                        .orElse(0L),
                tally.map(DeliveryTally::runs).orElse(0),
                tally.map(DeliveryTally::held).orElse(0L),
                tally.map(DeliveryTally::awaitingDeadLetter).orElse(0L),
                stats.deadLetters(),
                stats.counters().count(Event.LOCK_TIMEOUT),
                stats.counters().count(Event.ACQUISITION),
                stats.counters().count(Event.DELIVERED_RECORD),
                stats.stall().map(Stall::reason).orElse(null));
    }
}
