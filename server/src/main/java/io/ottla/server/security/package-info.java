/** TLS and logins on the HTTP port, the replacement of the cluster's secret, and warnings about a node's security. */
@NullMarked
package io.ottla.server.security;

import org.jspecify.annotations.NullMarked;
