package io.ottla.http.rest.member;

import io.ottla.web.Delivery;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Shows whether the response to one read reached the client.
 *
 * @param local the response as this node writes it, to the client or to the forwarding node
 * @param outcome asks the node that has the client's connection; empty if that node does not know or does not answer
 * @param broken asks that node whether a running stream has broken off; true if it does not answer
 * @param farClientGone whether the client of a forwarded list is known to have left
 */
public record Receipt(
        Delivery local,
        Supplier<CompletionStage<Optional<Delivery.State>>> outcome,
        Supplier<CompletionStage<Boolean>> broken,
        BooleanSupplier farClientGone) {}
