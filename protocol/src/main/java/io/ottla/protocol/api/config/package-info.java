/** The APIs that describe and change settings, with the reserved names for links, balance and secrets. */
@NullMarked
package io.ottla.protocol.api.config;

import org.jspecify.annotations.NullMarked;
