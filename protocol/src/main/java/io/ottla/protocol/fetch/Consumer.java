package io.ottla.protocol.fetch;

import io.ottla.actors.access.Access;

/**
 * The identity and options of a fetching consumer.
 *
 * @param access its authorization checks
 * @param committedOnly whether only decided transactions are read: up to the last stable offset instead of the high watermark
 * @param takesAnyReplica whether it may be sent to a follower, and be served by one (KIP-392)
 * @param rack where it is, empty if it does not say
 * @param isLink whether it makes a mirror, and has asked for the {@link CopyFacts}
 */
public record Consumer(Access access, boolean committedOnly, boolean takesAnyReplica, String rack, boolean isLink) {}
