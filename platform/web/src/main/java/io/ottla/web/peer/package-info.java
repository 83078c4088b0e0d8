/** The nodes of one REST proxy: their identities, their shared secret and the calls forwarded between them. */
@NullMarked
package io.ottla.web.peer;

import org.jspecify.annotations.NullMarked;
