/** Access control of the HTTP port: TLS, users, tokens and allowed browser origins. */
@NullMarked
package io.ottla.web.access;

import org.jspecify.annotations.NullMarked;
