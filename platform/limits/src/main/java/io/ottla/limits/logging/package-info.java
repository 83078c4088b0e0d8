/** The log lines that callers cause: their bound, and the audit log. */
@NullMarked
package io.ottla.limits.logging;

import org.jspecify.annotations.NullMarked;
