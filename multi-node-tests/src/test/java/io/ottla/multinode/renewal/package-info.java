/** Replaces the secret, the certificates and the CAs of a cluster while it runs. */
@NullMarked
package io.ottla.multinode.renewal;

import org.jspecify.annotations.NullMarked;
