/** Records as JSON lines and CSV, and dead letters on their way back. */
@NullMarked
package io.ottla.records.exchange;

import org.jspecify.annotations.NullMarked;
