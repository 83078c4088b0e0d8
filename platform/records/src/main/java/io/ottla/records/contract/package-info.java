/** Judges records by their topic's data contract, for brokers and for the command line. */
@NullMarked
package io.ottla.records.contract;

import org.jspecify.annotations.NullMarked;
