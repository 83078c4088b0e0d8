/** The part that takes scheduled records, and moves them to their topics when they are due. */
@NullMarked
package io.ottla.server.schedule;

import org.jspecify.annotations.NullMarked;
