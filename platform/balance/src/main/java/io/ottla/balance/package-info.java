/** What the controller's balancer and an operator's tasks say to each other. */
@NullMarked
package io.ottla.balance;

import org.jspecify.annotations.NullMarked;
