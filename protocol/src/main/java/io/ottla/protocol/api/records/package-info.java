/** The APIs that write and read records: Produce, Fetch, ListOffsets and their relatives. */
@NullMarked
package io.ottla.protocol.api.records;

import org.jspecify.annotations.NullMarked;
