/** Task assignors that an application can name in {@code task.assignor.class}. */
@NullMarked
package org.apache.kafka.streams.processor.assignment.assignors;

import org.jspecify.annotations.NullMarked;
