/** JSON to the bytes of one schema, and back. Pure. */
@NullMarked
package io.ottla.records.codec;

import org.jspecify.annotations.NullMarked;
