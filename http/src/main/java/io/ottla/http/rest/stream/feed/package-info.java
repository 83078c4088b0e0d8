/** A few readers fetch for any number of topic streams, at the pace of each. */
@NullMarked
package io.ottla.http.rest.stream.feed;

import org.jspecify.annotations.NullMarked;
