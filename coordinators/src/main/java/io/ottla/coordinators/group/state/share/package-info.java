/** Share groups (KIP-932): their members, their assignments, and which partitions have a stored state. */
@NullMarked
package io.ottla.coordinators.group.state.share;

import org.jspecify.annotations.NullMarked;
