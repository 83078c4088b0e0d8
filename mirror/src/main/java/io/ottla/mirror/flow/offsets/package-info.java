/**
 * Pairs of a source offset and a target offset, by which a flow translates the offsets of groups, and MirrorMaker's
 * records for them.
 */
@NullMarked
package io.ottla.mirror.flow.offsets;

import org.jspecify.annotations.NullMarked;
