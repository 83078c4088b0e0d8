/** How a broker sends requests to the controller. */
@NullMarked
package io.ottla.actors.controller.client;

import org.jspecify.annotations.NullMarked;
