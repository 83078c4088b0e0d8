/** The operators' commands for links and mirror topics, and their HTTP endpoints. */
@NullMarked
package io.ottla.mirror.link.commands;

import org.jspecify.annotations.NullMarked;
