package io.ottla.http.rest.queue;

import io.ottla.http.rest.queue.state.Leases.Lease;
import io.ottla.http.rest.queue.state.Leases.Place;
import io.ottla.web.peer.NodeKey;
import java.util.Arrays;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/**
 * Names a lease, and the node and the member that keep it. Its text is signed for one user and one group.
 *
 * @param member random, so that a restarted node knows no earlier receipt
 */
record LeaseReceipt(int node, long member, Lease lease) {
    private static final int RADIX = 36;
    private static final int MAX_CHARS = 200;

    String text(NodeKey key, QueueId queue) {
        String name = LongStream.of(
                        node, member, lease.place().partition(), lease.place().offset(), lease.serial())
                .mapToObj(number -> Long.toString(number, RADIX))
                .collect(Collectors.joining(" "));
        return key.signedName(name, context(queue.principal(), queue.group()));
    }

    /** The receipt in a text; empty unless a node gave it to this user for this group. */
    static Optional<LeaseReceipt> verified(NodeKey key, String text, String principal, String group) {
        if (text.length() > MAX_CHARS) {
            return Optional.empty();
        }
        return key.verifiedName(text, context(principal, group)).map(name -> {
            long[] numbers = Arrays.stream(name.split(" "))
                    .mapToLong(number -> Long.parseLong(number, RADIX))
                    .toArray();
            return new LeaseReceipt(
                    (int) numbers[0], numbers[1], new Lease(new Place((int) numbers[2], numbers[3]), numbers[4]));
        });
    }

    private static String context(String principal, String group) {
        return "receipt " + principal.length() + " " + principal + group;
    }
}
