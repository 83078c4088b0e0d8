/** The APIs for ACLs, SCRAM users, quotas and delegation tokens. */
@NullMarked
package io.ottla.protocol.api.security;

import org.jspecify.annotations.NullMarked;
