/** Describes settings with their sources and synonyms, for DescribeConfigs. */
@NullMarked
package io.ottla.actors.config.describe;

import org.jspecify.annotations.NullMarked;
