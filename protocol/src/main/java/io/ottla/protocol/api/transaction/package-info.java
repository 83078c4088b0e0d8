/** The APIs of transactions. */
@NullMarked
package io.ottla.protocol.api.transaction;

import org.jspecify.annotations.NullMarked;
