/**
 * The REST proxy. It uses only Kafka's protocol, so it can serve any Kafka cluster. It connects at the first
 * request that needs the cluster.
 */
@NullMarked
package io.ottla.http.rest;

import org.jspecify.annotations.NullMarked;
