/** The share coordinator: it stores the delivery state of share groups in {@code __share_group_state}. */
@NullMarked
package io.ottla.coordinators.share;

import org.jspecify.annotations.NullMarked;
