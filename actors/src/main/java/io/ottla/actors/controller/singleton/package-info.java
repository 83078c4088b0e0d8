/** The actors of the active controller. */
@NullMarked
package io.ottla.actors.controller.singleton;

import org.jspecify.annotations.NullMarked;
