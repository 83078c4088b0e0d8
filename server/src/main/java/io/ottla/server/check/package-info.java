/** The part behind {@code ottla partition check}. */
@NullMarked
package io.ottla.server.check;

import org.jspecify.annotations.NullMarked;
