/** The controller's decisions: each turns a command and the metadata into events. They use no actors, I/O or clocks. */
@NullMarked
package io.ottla.actors.controller.state;

import org.jspecify.annotations.NullMarked;
