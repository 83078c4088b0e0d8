/** {@code ottla group}, for consumer, share and streams groups. */
@NullMarked
package io.ottla.server.cli.group;

import org.jspecify.annotations.NullMarked;
