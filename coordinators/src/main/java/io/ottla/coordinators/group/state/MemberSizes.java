package io.ottla.coordinators.group.state;

import io.ottla.coordinators.group.state.consumer.ConsumerRecord;
import io.ottla.coordinators.group.state.share.ShareRecord;
import io.ottla.coordinators.group.state.streams.StreamsRecord;
import io.ottla.coordinators.runtime.state.CoordinatorCommand;
import io.ottla.coordinators.runtime.state.CoordinatorRecord;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** About how much heap the subscriptions and the topology of a consumer, share or streams group take (safety rule X1). */
final class MemberSizes {
    private static final int NAME_BYTES = 100;

    /** No member has this id. */
    private static final String TOPOLOGY = "";

    private final Map<String, Long> byMember = new HashMap<>(0);
    private long bytes;

    long bytes() {
        return bytes;
    }

    void replay(CoordinatorRecord record) {
        if (record instanceof ConsumerRecord.MemberSubscribed member) {
            put(member.memberId(), Optional.of(names(member.subscription().topicNames())));
        } else if (record instanceof ConsumerRecord.MemberRemoved member) {
            put(member.memberId(), Optional.empty());
        } else if (record instanceof ShareRecord.Subscribed member) {
            put(member.memberId(), member.value().map(subscription -> names(subscription.topicNames())));
        } else if (record instanceof StreamsRecord.Joined member) {
            put(member.memberId(), member.value().map(MemberSizes::text));
        } else if (record instanceof StreamsRecord.TopologySet topology) {
            put(TOPOLOGY, topology.value().map(MemberSizes::text));
        }
    }

    /** What a heartbeat would add. Most heartbeats repeat nothing, and add nothing. */
    long growth(CoordinatorCommand command) {
        if (command instanceof ConsumerGroupCommand.Heartbeat beat) {
            return more(beat.memberId(), beat.ask().topicNames().map(MemberSizes::names));
        } else if (command instanceof ShareGroupCommand.Heartbeat beat) {
            return more(beat.memberId(), beat.ask().topicNames().map(MemberSizes::names));
        } else if (command instanceof StreamsGroupCommand.Heartbeat beat) {
            return more(TOPOLOGY, beat.ask().topology().map(MemberSizes::text));
        }
        return 0;
    }

    private long more(String member, Optional<Long> size) {
        return size.map(now -> now - byMember.getOrDefault(member, 0L)).orElse(0L);
    }

    private void put(String member, Optional<Long> size) {
        bytes += size.orElse(0L) - byMember.getOrDefault(member, 0L);
        byMember.compute(member, (same, before) -> size.orElse(null));
    }

    private static long names(Collection<String> names) {
        return names.stream().mapToLong(name -> NAME_BYTES + name.length()).sum();
    }

    /** The text of a record names all that it holds. */
    private static long text(Object record) {
        return 2L * record.toString().length();
    }
}
