/** Lets an application decide which instance runs which task, through {@code task.assignor.class} (KIP-924). */
@NullMarked
package org.apache.kafka.streams.processor.assignment;

import org.jspecify.annotations.NullMarked;
