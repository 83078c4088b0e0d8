/** What the handlers of Kafka's APIs have in common. The handlers are in the packages below, one for each subject. */
@NullMarked
package io.ottla.protocol.api;

import org.jspecify.annotations.NullMarked;
