package io.ottla.web.access;

import akka.http.javadsl.model.AttributeKeys;
import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.RemoteAddress;
import akka.http.javadsl.model.StatusCodes;
import io.ottla.web.Caller;
import io.ottla.web.Gate;
import io.ottla.web.JsonError;
import io.ottla.web.endpoint.Rights;
import io.ottla.web.peer.PassedCall;
import io.ottla.web.peer.WorkerPasswords;
import java.net.InetAddress;
import java.util.Optional;

/** Authenticates callers of a secured node: first by the port's own users and tokens, then by the cluster's. */
record ClusterCallers(Callers own, ClusterUsers cluster) {
    Gate.Passage pass(HttpRequest request) {
        if (Callers.isPublic(request)) {
            return admit(request);
        }
        if (cluster.requiresCertificate() && Presented.certificate(request).isEmpty()) {
            return new Gate.Passage.Answered(
                    JsonError.response(StatusCodes.UNAUTHORIZED, "This port requires a trusted client certificate"));
        }
        Optional<String> known = own.known(request);
        if (known.isPresent()) {
            return decide(request, known);
        }
        Optional<Presented.Password> password = Presented.password(request);
        Optional<String> owner = password.filter(given -> given.user().equals(WorkerPasswords.USER))
                .flatMap(given -> WorkerPasswords.principal(given.secret()));
        if (owner.isPresent()) {
            return admit(Caller.withPrincipal(request, owner.get()));
        }
        if (password.isPresent() && cluster.acceptsPasswords()) {
            return checkPassword(request, password.get());
        }
        Optional<String> token = Presented.token(request);
        if (token.isPresent() && cluster.acceptsTokens()) {
            return cluster.hasTokenKeys()
                    ? decide(request, cluster.tokenUser(token.get(), address(request)))
                    : new Gate.Passage.Answered(Callers.keysNotLoaded());
        }
        // The certificate of a forwarded call is the forwarding node's, not the caller's.
        Optional<String> certified = own.areAnybody() && !PassedCall.isOne(request)
                ? Presented.certificate(request).flatMap(cluster::certificateUser)
                : Optional.empty();
        return certified.isEmpty() && own.areAnybody() && !cluster.requiresLogin()
                ? admit(request)
                : decide(request, certified);
    }

    /** Lets a request through with the rights of the principal that it carries. */
    Gate.Passage admit(HttpRequest request) {
        return new Gate.Passage.Through(Rights.attach(request, cluster));
    }

    private Gate.Passage checkPassword(HttpRequest request, Presented.Password given) {
        return new Gate.Passage.Pending(cluster.checkPassword(given.user(), given.secret(), address(request))
                .thenApply(valid -> decide(request, valid ? Optional.of(given.user()) : Optional.empty()))
                .exceptionally(busy -> new Gate.Passage.Answered(JsonError.response(
                        StatusCodes.SERVICE_UNAVAILABLE, "Too many logins are waiting; retry the request"))));
    }

    private Gate.Passage decide(HttpRequest request, Optional<String> user) {
        return user.isPresent()
                ? admit(Caller.named(request, user.get()))
                : new Gate.Passage.Answered(own.refusal(request, cluster.acceptsPasswords(), cluster.acceptsTokens()));
    }

    private static String address(HttpRequest request) {
        return request.getAttribute(AttributeKeys.remoteAddress)
                .flatMap(RemoteAddress::getAddress)
                .map(InetAddress::getHostAddress)
                .orElse("unknown");
    }
}
