/** What files and clusters have, in one model, and the plan that leads from one to the other. No I/O. */
@NullMarked
package io.ottla.server.cli.apply.state;

import org.jspecify.annotations.NullMarked;
