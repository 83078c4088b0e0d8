/** The REST proxy's settings and limits. */
@NullMarked
package io.ottla.http.rest.settings;

import org.jspecify.annotations.NullMarked;
