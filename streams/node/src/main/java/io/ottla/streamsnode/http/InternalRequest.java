package io.ottla.streamsnode.http;

import akka.http.javadsl.model.HttpMethods;
import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.model.Query;
import akka.http.javadsl.model.Uri;
import io.ottla.streamsnode.wire.Registration;
import io.ottla.streamsnode.wire.Wire;
import io.ottla.web.peer.PeerClient;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletionStage;

/** A request to a path of {@link Wire}. It carries the caller's principal, never the caller's headers. */
record InternalRequest(String path, Map<String, String> parameters, String principal) {
    InternalRequest with(String name, String value) {
        Map<String, String> more = new HashMap<>(parameters);
        more.put(name, value);
        return new InternalRequest(path, more, principal);
    }

    CompletionStage<HttpResponse> toNode(PeerClient client, int id) {
        return client.send(id, target(), withMethod(), principal);
    }

    CompletionStage<HttpResponse> toProcess(PeerClient client, Registration process) {
        String url = "http://" + Wire.LOOPBACK + ":" + process.port() + target();
        return client.sendSigned(withMethod().withUri(url), Registration.keyOf(process.secret()), principal);
    }

    private String target() {
        return Uri.create(path).query(Query.create(parameters)).toString();
    }

    private HttpRequest withMethod() {
        return HttpRequest.create().withMethod(path.equals(Wire.STOP) ? HttpMethods.POST : HttpMethods.GET);
    }
}
