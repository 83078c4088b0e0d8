/** Plans and paces the moves that spread replicas over racks, disks and brokers. Pure. */
@NullMarked
package io.ottla.actors.controller.state.balance;

import org.jspecify.annotations.NullMarked;
