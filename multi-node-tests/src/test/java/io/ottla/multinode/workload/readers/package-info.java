/** The load of a fault run whose clients read a topic over HTTP. */
@NullMarked
package io.ottla.multinode.workload.readers;

import org.jspecify.annotations.NullMarked;
