/** What operators do to a cluster under load, and their mistakes: {@code OperatorIT} draws {@code Act}s from a seed. */
@NullMarked
package io.ottla.multinode.operator;

import org.jspecify.annotations.NullMarked;
