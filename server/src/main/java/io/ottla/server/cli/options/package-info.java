/** The options that several families of commands take: addresses, credentials, times and confirmations. */
@NullMarked
package io.ottla.server.cli.options;

import org.jspecify.annotations.NullMarked;
