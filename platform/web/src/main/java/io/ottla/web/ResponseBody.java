package io.ottla.web;

import akka.http.javadsl.model.HttpEntities;
import akka.http.javadsl.model.HttpEntity;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.model.ResponseEntity;
import akka.http.javadsl.model.StatusCodes;
import akka.stream.javadsl.Source;
import akka.util.ByteString;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Writes a response in small pieces and reports its end. Akka's idle timeout counts pieces, not bytes, so one large piece
 * would time out on a slow link. Clients also limit the size of a chunk.
 */
final class ResponseBody {
    private static final int PIECE_BYTES = 64 << 10;

    private ResponseBody() {}

    static HttpResponse watched(HttpResponse response, Exchange exchange) {
        if (response.status().equals(StatusCodes.SWITCHING_PROTOCOLS)) {
            return response;
        }
        HttpEntity entity = response.entity();
        OptionalLong length = entity.getContentLengthOption();
        Optional<Delivery> delivery = exchange.trackedDelivery();
        if (response.status().intValue() >= StatusCodes.INTERNAL_SERVER_ERROR.intValue()) {
            delivery.ifPresent(Delivery::lost);
        }
        if (entity.isKnownEmpty() || (entity.isStrict() && length.orElse(0) <= PIECE_BYTES && delivery.isEmpty())) {
            delivery.ifPresent(Delivery::sent);
            exchange.answered();
            return response;
        }
        Source<ByteString, Object> pieces = entity.getDataBytes()
                .mapConcat(ResponseBody::pieces)
                .watchTermination((value, ended) -> {
                    AkkaStages.inPlace(ended).whenComplete((done, failure) -> exchange.answered());
                    return value;
                });
        ResponseEntity watched = length.isPresent()
                ? HttpEntities.create(
                        entity.getContentType(),
                        length.getAsLong(),
                        delivery.map(tracker -> tracker.track(pieces, length.getAsLong()))
                                .orElse(pieces))
                : HttpEntities.createChunked(
                        entity.getContentType(),
                        delivery.map(tracker -> tracker.track(pieces)).orElse(pieces));
        return response.withEntity(watched);
    }

    private static List<ByteString> pieces(ByteString bytes) {
        List<ByteString> pieces = new ArrayList<>();
        for (int from = 0; from < bytes.size(); from += PIECE_BYTES) {
            pieces.add(bytes.slice(from, Math.min(bytes.size(), from + PIECE_BYTES)));
        }
        return pieces;
    }
}
