/** Which compression codecs work in this process. */
@NullMarked
package io.ottla.storage.codec;

import org.jspecify.annotations.NullMarked;
