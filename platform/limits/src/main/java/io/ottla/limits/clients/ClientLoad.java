package io.ottla.limits.clients;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * The load of one client on one node, or on several.
 *
 * @param addresses the last ones from which it has connected
 * @param software the last names and versions of its library
 * @param total since it has a row
 * @param perSecond over about the last minute
 */
public record ClientLoad(ClientKey key, List<String> addresses, List<String> software, Counts total, Counts perSecond) {
    /** The most addresses of a row, and the most libraries. */
    public static final int MAX_ORIGINS = 3;
    /** The heaviest first. */
    public static final Comparator<ClientLoad> ORDER = Comparator.comparingDouble(
                    (ClientLoad one) -> -one.perSecond.weight())
            .thenComparingDouble(one -> -one.total.weight());

    /**
     * What a client has caused.
     *
     * @param errors the requests whose answer has an error
     * @param throttledMs how long quotas have delayed it
     */
    public record Counts(double requests, double bytesIn, double bytesOut, double errors, double throttledMs) {
        /** Nothing. */
        public static final Counts NONE = new Counts(0, 0, 0, 0, 0);
        /** A request costs a node about as much as so many bytes. */
        private static final int REQUEST_BYTES = 1_000;

        Counts plus(Counts more, double factor) {
            return new Counts(
                    requests + factor * more.requests,
                    bytesIn + factor * more.bytesIn,
                    bytesOut + factor * more.bytesOut,
                    errors + factor * more.errors,
                    throttledMs + factor * more.throttledMs);
        }

        double weight() {
            return bytesIn + bytesOut + REQUEST_BYTES * requests;
        }
    }

    /** With the same client's load on another node. */
    public ClientLoad plus(ClientLoad other) {
        return new ClientLoad(
                key,
                both(addresses, other.addresses),
                both(software, other.software),
                total.plus(other.total, 1),
                perSecond.plus(other.perSecond, 1));
    }

    static List<String> both(List<String> newer, List<String> older) {
        return Stream.concat(newer.stream(), older.stream())
                .distinct()
                .limit(MAX_ORIGINS)
                .toList();
    }
}
