/**
 * The {@code ottla} command line: its entry point and its tree of commands. Each family of commands has a package
 * below. Commands that look at a cluster use the public Kafka clients, so they work against any Kafka cluster too.
 */
@NullMarked
package io.ottla.server.cli;

import org.jspecify.annotations.NullMarked;
