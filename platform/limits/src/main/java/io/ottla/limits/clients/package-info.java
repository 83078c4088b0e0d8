/** What a node knows of its clients: the load that each makes, and the metrics that they push. */
@NullMarked
package io.ottla.limits.clients;

import org.jspecify.annotations.NullMarked;
