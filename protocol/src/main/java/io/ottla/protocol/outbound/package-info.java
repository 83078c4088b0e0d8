/**
 * The Kafka connections that this node opens, as Akka Streams over TCP. A follower has one stream of fetches to each of its leaders.
 * Single requests go to other nodes, and mirrors fetch from other clusters.
 */
@NullMarked
package io.ottla.protocol.outbound;

import org.jspecify.annotations.NullMarked;
