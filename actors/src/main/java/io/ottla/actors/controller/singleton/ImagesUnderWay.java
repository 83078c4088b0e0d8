package io.ottla.actors.controller.singleton;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

/**
 * Tracks metadata images in flight to brokers. A large image takes longer than the resend timeout. Resending it would
 * overflow the channel, and no copy would arrive complete.
 *
 * <p>Times are milliseconds of a clock that never goes back.
 */
final class ImagesUnderWay {
    /** So long a piece may take: some 100 Mbit/s. Over a slower network an image is sent more than once, for which the channel has room. */
    static final long MS_FOR_PIECE = 15;

    private final Map<Integer, Travel> travels = new HashMap<>();

    private record Travel(UUID incarnation, long untilMs) {}

    /** Whether to send an image of so many pieces to this process of a broker; it counts as sent then. */
    boolean begin(int broker, UUID incarnation, int pieces, long nowMs) {
        Travel before = travels.get(broker);
        if (before != null && before.incarnation().equals(incarnation) && nowMs < before.untilMs()) {
            return false;
        }
        travels.put(broker, new Travel(incarnation, nowMs + pieces * MS_FOR_PIECE));
        return true;
    }

    /** Only these brokers are registered. */
    void keep(Set<Integer> brokers) {
        travels.keySet().retainAll(brokers);
    }
}
