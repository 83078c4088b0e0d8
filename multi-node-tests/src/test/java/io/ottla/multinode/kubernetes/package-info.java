/** The Helm chart on a real API server, with real nodes as its pods; the image; the Compose file. */
@NullMarked
package io.ottla.multinode.kubernetes;

import org.jspecify.annotations.NullMarked;
