/** Schedules a node's work on the store. It runs on one thread and reaches everything through a {@link io.ottla.tier.work.WorkerHost}, so that a simulation can drive it. */
@NullMarked
package io.ottla.tier.work;

import org.jspecify.annotations.NullMarked;
