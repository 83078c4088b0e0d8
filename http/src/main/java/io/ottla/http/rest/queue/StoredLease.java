package io.ottla.http.rest.queue;

import io.ottla.http.rest.queue.state.Leases.Place;
import io.ottla.web.Caller;
import io.ottla.web.peer.NodeKey;
import java.util.Optional;
import org.apache.kafka.common.Uuid;

/**
 * A lease that a share partition holds. Its receipt names no node, and is signed for one user and one group.
 *
 * @param number random and positive, so that no failover, reset or new topic repeats it
 * @param durationMs as it was granted, and so that of a renewal which names none
 */
record StoredLease(String topic, Uuid topicId, Place place, long number, int durationMs) {
    private static final int RADIX = 36;
    private static final int MAX_CHARS = 600;

    StoredLease lasting(int grantedMs) {
        return new StoredLease(topic, topicId, place, number, grantedMs);
    }

    String receipt(NodeKey key, QueueId queue) {
        String name = String.join(
                " ",
                topic,
                topicId.toString(),
                Long.toString(place.partition(), RADIX),
                Long.toString(place.offset(), RADIX),
                Long.toString(number, RADIX),
                Long.toString(durationMs, RADIX));
        return key.signedName(name, context(Caller.principal(queue.principal()), queue.group()));
    }

    /** The lease of a receipt; empty unless a node gave it to this user for this group. One from before the migration to level 5 needs the same groups. */
    static Optional<StoredLease> verified(NodeKey key, String receipt, String caller, String group) {
        if (receipt.length() > MAX_CHARS) {
            return Optional.empty();
        }
        return key.verifiedName(receipt, context(Caller.principal(caller), group))
                .or(() -> key.verifiedName(receipt, context(caller, group)))
                .map(name -> name.split(" "))
                .map(parts -> new StoredLease(
                        parts[0],
                        Uuid.fromString(parts[1]),
                        new Place(Integer.parseInt(parts[2], RADIX), Long.parseLong(parts[3], RADIX)),
                        Long.parseLong(parts[4], RADIX),
                        Integer.parseInt(parts[5], RADIX)));
    }

    private static String context(String principal, String group) {
        return "lease " + principal.length() + " " + principal + group;
    }
}
