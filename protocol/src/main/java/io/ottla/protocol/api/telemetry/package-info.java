/** The metrics that clients push (KIP-714). */
@NullMarked
package io.ottla.protocol.api.telemetry;

import org.jspecify.annotations.NullMarked;
