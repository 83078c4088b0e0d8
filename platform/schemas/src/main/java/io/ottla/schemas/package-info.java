/** The interface of every schema language: parsing, canonical forms and reasons for incompatibility. Pure. */
@NullMarked
package io.ottla.schemas;

import org.jspecify.annotations.NullMarked;
