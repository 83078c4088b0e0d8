/** Streams applications on Ottla's library and on Kafka's, through kills. */
@NullMarked
package io.ottla.multinode.streams;

import org.jspecify.annotations.NullMarked;
