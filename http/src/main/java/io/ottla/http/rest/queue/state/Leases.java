package io.ottla.http.rest.queue.state;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * The records that one member has given to workers. The brokers' limit on records in flight bounds it.
 *
 * @param <H> who holds a lease
 */
public final class Leases<H> {
    /** In the order of their last grant or renewal, which is about the order of their ends. */
    private final Map<Place, Running<H>> running = new LinkedHashMap<>();

    private final Consumer<H> expired;
    private final Consumer<H> ended;
    private long lastSerial;

    /** Where a record is in its topic. */
    public record Place(int partition, long offset) {}

    /** One delivery of a record. The serial number tells it from other deliveries of the same record. */
    public record Lease(Place place, long serial) {}

    private record Running<T>(Lease lease, T holder, long untilMs) {}

    /** {@code ended} is told once of each lease that ends, for whatever reason. If its time ran out, {@code expired} is told first. */
    public Leases(Consumer<H> expired, Consumer<H> ended) {
        this.expired = expired;
        this.ended = ended;
    }

    /** A new lease, which ends an earlier one on the same record. */
    public Lease grant(Place place, H holder, long untilMs) {
        remove(place);
        Lease lease = new Lease(place, ++lastSerial);
        running.put(place, new Running<>(lease, holder, untilMs));
        return lease;
    }

    /** Who holds the lease; empty if it has ended. */
    public Optional<H> holder(Lease lease, long nowMs) {
        return current(lease).filter(found -> nowMs < found.untilMs()).map(Running::holder);
    }

    /** Whether the record of this lease has a later one. */
    public boolean isSuperseded(Lease lease) {
        return running.containsKey(lease.place()) && current(lease).isEmpty();
    }

    /** Prolongs a lease; false if it has ended. */
    public boolean renew(Lease lease, long untilMs) {
        Optional<Running<H>> found = current(lease);
        found.ifPresent(before -> {
            running.remove(lease.place());
            running.put(lease.place(), new Running<>(lease, before.holder(), untilMs));
        });
        return found.isPresent();
    }

    /** Ends a lease, unless it has ended. */
    public void end(Lease lease) {
        current(lease).ifPresent(found -> remove(lease.place()));
    }

    /** Ends the leases of these holders. */
    public void endAll(Predicate<H> holders) {
        running.values().stream()
                .filter(one -> holders.test(one.holder()))
                .map(Running::lease)
                .toList()
                .forEach(this::end);
    }

    /** Ends the leases whose time is over. */
    public void expire(long nowMs) {
        running.values().stream()
                .takeWhile(one -> one.untilMs() <= nowMs)
                .toList()
                .forEach(one -> expire(one.lease().place(), nowMs));
    }

    /** Ends the lease of this record if it runs no longer than until this time. */
    public void expire(Place place, long byMs) {
        Running<H> found = running.get(place);
        if (found != null && found.untilMs() <= byMs) {
            expired.accept(found.holder());
            remove(place);
        }
    }

    /** Whether no lease runs. */
    public boolean isEmpty() {
        return running.isEmpty();
    }

    private Optional<Running<H>> current(Lease lease) {
        return Optional.ofNullable(running.get(lease.place()))
                .filter(found -> found.lease().equals(lease));
    }

    private void remove(Place place) {
        Running<H> removed = running.remove(place);
        if (removed != null) {
            ended.accept(removed.holder());
        }
    }

    /** Visits every running lease. */
    public void forEach(BiConsumer<Place, H> visitor) {
        running.forEach((place, one) -> visitor.accept(place, one.holder()));
    }
}
