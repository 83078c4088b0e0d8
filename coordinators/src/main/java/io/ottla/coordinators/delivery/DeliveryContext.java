package io.ottla.coordinators.delivery;

import io.ottla.actors.access.Authorizers;
import io.ottla.actors.config.BrokerSettings;
import io.ottla.actors.config.GroupSettings;
import io.ottla.actors.config.SettingsOfGroup;
import io.ottla.actors.metadata.Feature;
import io.ottla.actors.node.extension.OutboundContext;
import io.ottla.coordinators.delivery.state.DeliveryRules;
import io.ottla.coordinators.delivery.state.LetterRules;
import io.ottla.coordinators.share.ShareStates;
import io.ottla.limits.level.Capability;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** What the share partitions of a node have in common. */
record DeliveryContext(
        OutboundContext node,
        ShareStates states,
        DeadLetterQueues deadLetters,
        LetterLog letterLog,
        ShareCounters counters,
        NamedCounters groupCounters,
        Clock clock) {
    private static final int DEAD_LETTERS = 1;
    private static final int GUARDED_LETTERS = 2;

    /** An HTTP worker cannot pause as a consumer does. Without a back-off it would use up a job's deliveries in a second. */
    private static final int HTTP_BACKOFF_MS = 10_000;

    private static final String LETTER_TOPIC = "errors.deadletterqueue.topic.name";
    private static final String LETTER_COPIES = "errors.deadletterqueue.copy.record.enable";

    /** Counts events for the node and for a group. */
    void count(String group, ShareCounters.Event event, long count) {
        counters.add(event, count);
        groupCounters.of(group).add(event, count);
    }

    /** The rules of a group, as they are at each call. */
    Supplier<DeliveryRules> rules(String group) {
        // One for each combination of what the cluster's levels allow.
        List<Supplier<DeliveryRules>> variants = IntStream.range(0, 2 * GUARDED_LETTERS)
                .<Supplier<DeliveryRules>>mapToObj(allowed -> new SettingsOfGroup<>(
                        group, node.settings(), node.metadata(), (broker, own) -> read(broker, own, allowed)))
                .toList();
        return () -> variants.get(allowed()).get();
    }

    private int allowed() {
        return (Feature.SHARE_VERSION.level(node.metadata().image()) > 1 ? DEAD_LETTERS : 0)
                | (node.metadata().image().allows(Capability.GUARDED_DEAD_LETTERS) ? GUARDED_LETTERS : 0);
    }

    private static DeliveryRules read(BrokerSettings broker, Map<String, String> own, int allowed) {
        Optional<Integer> backoffMs = GroupSettings.findInt("ottla.share.backoff.ms", own, broker);
        int maxBackoffMs = GroupSettings.getInt("ottla.share.backoff.max.ms", own, broker);
        return new DeliveryRules(
                GroupSettings.getInt("share.record.lock.duration.ms", own, broker),
                GroupSettings.getInt("share.delivery.count.limit", own, broker),
                GroupSettings.getInt("share.partition.max.record.locks", own, broker),
                GroupSettings.getString("share.isolation.level", own, broker).equals("read_committed"),
                GroupSettings.getBoolean("share.renew.acknowledge.enable", own, broker),
                GroupSettings.getString("share.auto.offset.reset", own, broker),
                letters(broker, own, allowed),
                backoffMs.orElse(0),
                backoffMs.orElse(Math.min(HTTP_BACKOFF_MS, maxBackoffMs)),
                maxBackoffMs,
                GroupSettings.getString(GroupSettings.ORDER, own, broker).equals("key"));
    }

    private static LetterRules letters(BrokerSettings broker, Map<String, String> own, int allowed) {
        String named = GroupSettings.getString(LETTER_TOPIC, own, broker);
        boolean declined = named.isEmpty() && own.containsKey(LETTER_TOPIC);
        return new LetterRules(
                (allowed & DEAD_LETTERS) != 0 ? named : "",
                !declined && broker.getBoolean("ottla.group.share.dead.letters.enable"),
                Optional.of(GroupSettings.getBoolean(LETTER_COPIES, own, broker))
                        .filter(copies -> own.containsKey(LETTER_COPIES)),
                (allowed & GUARDED_LETTERS) != 0 || !Authorizers.enforcesAcls(broker));
    }
}
