/** Plans and paces all moves of replicas: repairs, decommissions, and the spread over racks, disks and brokers. Pure. */
@NullMarked
package io.ottla.actors.controller.state.balance;

import org.jspecify.annotations.NullMarked;
