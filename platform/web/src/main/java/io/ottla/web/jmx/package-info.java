/** The figures of {@code /metrics} as JMX beans under Kafka's names. They are sampled when somebody reads them. */
@NullMarked
package io.ottla.web.jmx;

import org.jspecify.annotations.NullMarked;
