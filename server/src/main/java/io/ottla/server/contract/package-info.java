/** Checks producers' batches against data contracts. It joins the broker, the registry and the codecs, which do not know each other. */
@NullMarked
package io.ottla.server.contract;

import org.jspecify.annotations.NullMarked;
