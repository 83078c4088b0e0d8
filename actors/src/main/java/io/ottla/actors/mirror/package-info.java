/** Links between clusters as the metadata holds them: their settings, secrets and descriptions. */
@NullMarked
package io.ottla.actors.mirror;

import org.jspecify.annotations.NullMarked;
