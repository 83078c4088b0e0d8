/** How readers wait for a replica: for its records, its views and its disk. */
@NullMarked
package io.ottla.actors.partition.readers;

import org.jspecify.annotations.NullMarked;
