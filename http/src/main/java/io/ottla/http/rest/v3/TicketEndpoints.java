package io.ottla.http.rest.v3;

import akka.http.javadsl.model.HttpMethods;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.model.headers.CacheControl;
import akka.http.javadsl.model.headers.CacheDirectives;
import io.ottla.web.Caller;
import io.ottla.web.Json;
import io.ottla.web.access.StreamTickets;
import io.ottla.web.endpoint.AclResource;
import io.ottla.web.endpoint.Call;
import io.ottla.web.endpoint.Endpoint;
import io.ottla.web.endpoint.HttpError;
import io.ottla.web.endpoint.Right;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AclOperation;

/** Issues {@link StreamTickets}. The caller's rights are checked again when the ticket is used. */
record TicketEndpoints(ClusterAccess cluster) {
    /** One for each of these endpoints that streams records. */
    Stream<Endpoint> endpointsFor(List<Endpoint> all) {
        return all.stream()
                .filter(endpoint -> endpoint.method().equals(HttpMethods.GET)
                        && endpoint.path().text().endsWith("/records"))
                .map(stream -> Endpoint.post(
                                stream.path().text() + StreamTickets.SUFFIX,
                                "A login for the URL of this stream",
                                cluster.in((call, links) -> CompletableFuture.completedFuture(issue(call))))
                        .asking(stream.query().toArray(String[]::new))
                        .answering("StreamTicket")
                        .needs(Right.NONE));
    }

    private HttpResponse issue(Call call) {
        if (call.header("Authorization").isEmpty() && !call.caller().equals(Caller.ANONYMOUS)) {
            throw HttpError.of(
                    400, "A ticket needs a password or a token; a browser sends a certificate with withCredentials");
        }
        // An EventSource does not tell its page why it was refused.
        Optional.ofNullable(call.parameters().get("topic_name"))
                .ifPresent(topic -> call.rights().require(AclOperation.READ, AclResource.topic(topic)));
        String ticket = StreamTickets.issue(
                cluster.kafka().settings().peers().key(), call.request(), System.currentTimeMillis());
        return Json.response(200, Json.object().put("ticket", ticket).put("expires_ms", StreamTickets.LIFE.toMillis()))
                .addHeader(CacheControl.create(CacheDirectives.NO_STORE));
    }
}
