/**
 * The settings of broker, topics, groups and client metrics: Kafka's names, types, defaults and meanings. The package
 * {@code catalogue} holds every setting and what it does here; this one reads and checks values.
 * Everything is pure and immutable but the readers of files.
 */
@NullMarked
package io.ottla.actors.config;

import org.jspecify.annotations.NullMarked;
