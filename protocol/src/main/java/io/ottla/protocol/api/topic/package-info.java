/** The APIs that describe, create and delete topics, Metadata among them. */
@NullMarked
package io.ottla.protocol.api.topic;

import org.jspecify.annotations.NullMarked;
