/** The HTTP servers of a node, which serve its parts, its health and its metrics. */
@NullMarked
package io.ottla.server.http;

import org.jspecify.annotations.NullMarked;
