/** Avro schemas, on Avro's own library. Pure. */
@NullMarked
package io.ottla.schemas.avro;

import org.jspecify.annotations.NullMarked;
