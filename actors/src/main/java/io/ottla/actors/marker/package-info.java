/** The end of a transaction, which coordinators and mirrors write into partitions. */
@NullMarked
package io.ottla.actors.marker;

import org.jspecify.annotations.NullMarked;
