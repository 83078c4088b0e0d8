/** Where each leader epoch begins in a log, in memory and on disk. */
@NullMarked
package io.ottla.storage.epoch;

import org.jspecify.annotations.NullMarked;
