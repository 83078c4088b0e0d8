/** The APIs of classic and consumer groups and of committed offsets. */
@NullMarked
package io.ottla.protocol.api.group;

import org.jspecify.annotations.NullMarked;
