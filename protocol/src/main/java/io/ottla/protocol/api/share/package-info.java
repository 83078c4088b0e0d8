/** The APIs of share groups. */
@NullMarked
package io.ottla.protocol.api.share;

import org.jspecify.annotations.NullMarked;
