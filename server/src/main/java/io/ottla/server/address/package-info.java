/** Network addresses as users write them. */
@NullMarked
package io.ottla.server.address;

import org.jspecify.annotations.NullMarked;
