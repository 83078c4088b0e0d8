package io.ottla.coordinators.delivery.state;

/** Why a share partition stands still, and since when by the steady clock. */
public record Stall(String reason, long sinceMs) {}
