package io.ottla.protocol.outbound;

import io.ottla.protocol.outbound.connection.WireCodec;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.protocol.ApiMessage;

/**
 * A request to another node, with the recipient of its response.
 *
 * @param codec how it and its answer are written
 * @param answer completed with the response, or with what kept it from coming
 */
record Call(WireCodec codec, ApiMessage request, CompletableFuture<ApiMessage> answer) {}
