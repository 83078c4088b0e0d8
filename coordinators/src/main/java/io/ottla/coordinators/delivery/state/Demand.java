package io.ottla.coordinators.delivery.state;

/**
 * What a fetch still wants.
 *
 * @param exact whether {@code maxRecords} is a limit; otherwise the last batch is delivered whole (KIP-1206)
 * @param forLeases whether the member shows a record to no worker before it has a lease
 * @param busy whether its workers hold other records, so that it takes none that must run alone (G5)
 * @param trustsReleases whether only records whose lock or lease has expired are kept apart from others; otherwise all that have failed.
 *     The REST proxy asks for it, and no other member
 */
public record Demand(
        String member, int maxRecords, boolean exact, boolean forLeases, boolean busy, boolean trustsReleases) {
    /** The demand of a member that works on the records itself. */
    public Demand(String member, int maxRecords, boolean exact) {
        this(member, maxRecords, exact, false, false, false);
    }

    /** What is left of it after so many records. */
    public Demand after(int records) {
        return new Demand(member, maxRecords - records, exact, forLeases, busy, trustsReleases);
    }

    boolean wants(Standing standing, DeliveryRules rules) {
        return standing.isDue() && !(busy && suspects(standing) && rules.isAloneAfter(standing.deliveryCount()));
    }

    /** Whether the record may have crashed a worker. */
    boolean suspects(Standing standing) {
        return !trustsReleases || standing.expired();
    }
}
