/** The field types of Kafka's message format, in which coordinators write their records. */
@NullMarked
package io.ottla.coordinators.runtime.format;

import org.jspecify.annotations.NullMarked;
