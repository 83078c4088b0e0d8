package io.ottla.coordinators.group.state.share;

import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/**
 * A heartbeat of a share group's member. An absent field is unchanged.
 *
 * @param memberEpoch {@link #JOIN}, {@link #LEAVE}, or the epoch that the member was told last
 */
public record ShareHeartbeat(
        String memberId,
        int memberEpoch,
        Optional<String> rackId,
        Optional<SortedSet<String>> topicNames,
        String clientId,
        String clientHost) {
    /** The epoch of a member that joins. */
    public static final int JOIN = 0;

    /** The epoch of a member that leaves. */
    public static final int LEAVE = -1;

    /** What is wrong with it, whatever the group. */
    public Optional<String> fault() {
        if (rackId.filter(String::isEmpty).isPresent()) {
            return Optional.of("The rack id is empty.");
        }
        if (memberEpoch < LEAVE) {
            return Optional.of("The member epoch " + memberEpoch + " is invalid.");
        }
        boolean wantsNothing = topicNames.filter(names -> !names.isEmpty()).isEmpty();
        return memberEpoch == JOIN && wantsNothing
                ? Optional.of("A member that joins must name its topics.")
                : Optional.empty();
    }

    ShareSubscription subscription(@Nullable ShareSubscription before) {
        Optional<ShareSubscription> known = Optional.ofNullable(before);
        return new ShareSubscription(
                rackId.or(() -> known.flatMap(ShareSubscription::rackId)),
                clientId,
                clientHost,
                topicNames.or(() -> known.map(ShareSubscription::topicNames)).orElseGet(TreeSet::new));
    }

    /** An upper bound of the bytes that its record takes. */
    long bytes() {
        return Stream.concat(
                        Stream.of(clientId, rackId.orElse("")),
                        topicNames.stream().flatMap(Set::stream))
                .mapToLong(text -> Utils.utf8Length(text) + 3L)
                .sum();
    }
}
