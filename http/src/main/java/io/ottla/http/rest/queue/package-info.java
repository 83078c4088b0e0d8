/** Queues over HTTP. For each user, group and topic, a node is one member of the share group, however many workers call it. It fetches only
 * for workers that wait, and gives each record out with a lease and a signed receipt. */
@NullMarked
package io.ottla.http.rest.queue;

import org.jspecify.annotations.NullMarked;
