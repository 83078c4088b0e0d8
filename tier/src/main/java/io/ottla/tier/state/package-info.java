/** The decisions of tiered storage. They use no Akka, I/O, clocks or threads. */
@NullMarked
package io.ottla.tier.state;

import org.jspecify.annotations.NullMarked;
