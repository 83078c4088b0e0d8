/**
 * Finds out which compression codecs work in this process.
 *
 * <ul>
 *   <li><em>problem</em>: the reason why a codec does not work, such as a native library that does not load.
 * </ul>
 */
@NullMarked
package io.ottla.storage.codec;

import org.jspecify.annotations.NullMarked;
