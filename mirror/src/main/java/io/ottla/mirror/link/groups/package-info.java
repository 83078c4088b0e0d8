/** Copies the offsets of consumer groups and share groups to a link's target. */
@NullMarked
package io.ottla.mirror.link.groups;

import org.jspecify.annotations.NullMarked;
