/** What all parts of a running instance share: its settings, its topology and its view of the brokers. */
@NullMarked
package io.ottla.streams.runtime;

import org.jspecify.annotations.NullMarked;
