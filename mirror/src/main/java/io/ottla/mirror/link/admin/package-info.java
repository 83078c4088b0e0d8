/** A link, its settings and its mirror topics, and the requests to both of its clusters. */
@NullMarked
package io.ottla.mirror.link.admin;

import org.jspecify.annotations.NullMarked;
