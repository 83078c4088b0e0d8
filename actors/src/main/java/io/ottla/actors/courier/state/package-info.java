/** Decides which messages travel in bundles, and when a bundle leaves. */
@NullMarked
package io.ottla.actors.courier.state;

import org.jspecify.annotations.NullMarked;
