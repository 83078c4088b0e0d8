/** Membership in the application's group, and the leader's assignment of tasks. */
@NullMarked
package io.ottla.streams.runtime.group;

import org.jspecify.annotations.NullMarked;
