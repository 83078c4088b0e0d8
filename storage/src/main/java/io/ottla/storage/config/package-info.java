/** The settings of one log. */
@NullMarked
package io.ottla.storage.config;

import org.jspecify.annotations.NullMarked;
