/** How far a flow has copied each partition, as it is stored on the target. */
@NullMarked
package io.ottla.mirror.flow.progress;

import org.jspecify.annotations.NullMarked;
