/** An operator's command as a list of steps, and the one loop that shows them or carries them out. */
@NullMarked
package io.ottla.tiernode.job;

import org.jspecify.annotations.NullMarked;
