/** Records as people mean them: the decoder and the encoder of the console and the command line. */
@NullMarked
package io.ottla.records;

import org.jspecify.annotations.NullMarked;
