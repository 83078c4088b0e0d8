package io.ottla.coordinators.delivery.state;

/**
 * What a fetch still wants.
 *
 * @param exact whether {@code maxRecords} is a limit; otherwise the last batch is delivered whole (KIP-1206)
 */
public record Demand(String member, int maxRecords, boolean exact) {}
