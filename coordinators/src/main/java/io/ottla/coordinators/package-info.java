/** The coordinators of a node: groups, transactions and share groups' delivery. */
@NullMarked
package io.ottla.coordinators;

import org.jspecify.annotations.NullMarked;
