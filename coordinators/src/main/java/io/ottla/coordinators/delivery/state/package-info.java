/** The rules of delivery: which member holds which record, for how long, and what is stored before an answer. */
@NullMarked
package io.ottla.coordinators.delivery.state;

import org.jspecify.annotations.NullMarked;
