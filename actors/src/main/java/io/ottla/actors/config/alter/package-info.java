/** Checks and applies a change of settings, for AlterConfigs and IncrementalAlterConfigs. */
@NullMarked
package io.ottla.actors.config.alter;

import org.jspecify.annotations.NullMarked;
