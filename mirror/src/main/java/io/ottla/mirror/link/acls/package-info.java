/** Copies ACLs to a link's target. */
@NullMarked
package io.ottla.mirror.link.acls;

import org.jspecify.annotations.NullMarked;
