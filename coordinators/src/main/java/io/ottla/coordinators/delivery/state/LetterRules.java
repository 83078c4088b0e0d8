package io.ottla.coordinators.delivery.state;

import io.ottla.limits.conventions.LetterTopic;
import java.util.Optional;

/**
 * Where a share group's failed records go.
 *
 * @param named the topic that the group's settings name; empty for none
 * @param own whether the nodes keep in a {@link LetterTopic} what no named topic takes
 * @param copies whether a letter has the record's key, value and headers; empty unless the group's settings say it
 * @param guarded whether every node keeps a {@link LetterTopic} from those who may not read its jobs
 */
public record LetterRules(String named, boolean own, Optional<Boolean> copies, boolean guarded) {
    /**
     * The topic for the letters of one of the group's topics.
     *
     * @param own present if it is one of the nodes' own
     * @param hasReasons whether a letter has the reason that its worker has given
     */
    public record Target(String topic, Optional<LetterTopic> own, boolean copiesRecords, boolean hasReasons) {}

    boolean areWritten() {
        return own || !named.isEmpty();
    }

    /** Empty if the failed records of this topic are dropped. */
    public Optional<Target> target(String group, String topic) {
        // A letter in the topic that it came from would be delivered, fail and be written again without end.
        if (!named.isEmpty() && !named.equals(topic)) {
            // The readers of a named topic may have no right to the record.
            return Optional.of(new Target(named, Optional.empty(), copies.orElse(false), true));
        }
        return Optional.of(new LetterTopic(group, topic))
                .filter(letters -> own)
                .map(letters ->
                        new Target(letters.name(), Optional.of(letters), guarded && copies.orElse(true), guarded));
    }
}
