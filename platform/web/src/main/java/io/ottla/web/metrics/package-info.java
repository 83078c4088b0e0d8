/**
 * {@code /metrics} in Prometheus' formats. The node's parts count in their own plain fields. This package reads and
 * names them only during a scrape, so it costs nothing otherwise.
 */
@NullMarked
package io.ottla.web.metrics;

import org.jspecify.annotations.NullMarked;
