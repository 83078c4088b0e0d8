/** Which scheduled records are pending, and who may deliver them (safety rule G8). No I/O, clocks or threads. */
@NullMarked
package io.ottla.server.schedule.state;

import org.jspecify.annotations.NullMarked;
