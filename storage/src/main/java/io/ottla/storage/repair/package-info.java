/** Finds the holes of a log, and fills them from other replicas or gives them up. */
@NullMarked
package io.ottla.storage.repair;

import org.jspecify.annotations.NullMarked;
