/** How the REST proxy reaches the cluster: its clients, sends, topic look-ups, and their failures as HTTP errors. */
@NullMarked
package io.ottla.http.rest.kafka;

import org.jspecify.annotations.NullMarked;
