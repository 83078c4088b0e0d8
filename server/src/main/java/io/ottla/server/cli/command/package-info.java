/** What all commands share: their base classes, their failures, and the waiting for replies. */
@NullMarked
package io.ottla.server.cli.command;

import org.jspecify.annotations.NullMarked;
