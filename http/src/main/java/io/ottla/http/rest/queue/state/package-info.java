/** Which records are leased, and when a leader is openRequests. No I/O and no clocks. */
@NullMarked
package io.ottla.http.rest.queue.state;

import org.jspecify.annotations.NullMarked;
