/** Netty's transport, and the sockets that the node opens to other nodes on the same event loops. */
@NullMarked
package io.ottla.protocol.net.sockets;

import org.jspecify.annotations.NullMarked;
