/** {@code ottla scheduled}: the records that wait for their time. */
@NullMarked
package io.ottla.server.cli.schedule;

import org.jspecify.annotations.NullMarked;
