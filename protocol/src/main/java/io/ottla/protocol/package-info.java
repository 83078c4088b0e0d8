/** The broker as the Kafka port's handlers see it. */
@NullMarked
package io.ottla.protocol;

import org.jspecify.annotations.NullMarked;
