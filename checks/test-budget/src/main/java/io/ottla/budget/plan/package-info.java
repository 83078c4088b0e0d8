/** Chooses the classes of a run: those that always run, and a slice of the rotation. */
@NullMarked
package io.ottla.budget.plan;

import org.jspecify.annotations.NullMarked;
