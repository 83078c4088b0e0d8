/** Liveness and readiness checks for load balancers, Kubernetes and scripts. */
@NullMarked
package io.ottla.web.health;

import org.jspecify.annotations.NullMarked;
