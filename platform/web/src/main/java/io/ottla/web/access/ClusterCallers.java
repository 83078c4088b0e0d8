package io.ottla.web.access;

import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.StatusCodes;
import io.ottla.keys.Identity;
import io.ottla.web.Caller;
import io.ottla.web.Gate;
import io.ottla.web.JsonError;
import io.ottla.web.endpoint.Rights;
import io.ottla.web.peer.PassedCall;
import io.ottla.web.peer.WorkerPasswords;
import java.util.Optional;
import java.util.function.Supplier;

/** Authenticates callers of a secured node: first by the port's own users and tokens, then by the cluster's. */
record ClusterCallers(Callers own, ClusterUsers cluster) {
    Gate.Passage pass(HttpRequest request) {
        if (Gate.isPublic(request)) {
            return admit(request);
        }
        if (cluster.requiresCertificate() && Presented.certificate(request).isEmpty()) {
            return new Gate.Passage.Answered(
                    JsonError.response(StatusCodes.UNAUTHORIZED, "This port requires a trusted client certificate"));
        }

        Optional<Presented.Password> password = Presented.password(request);
        Optional<String> owner = password.filter(given -> given.user().equals(WorkerPasswords.USER))
                .flatMap(given -> WorkerPasswords.principal(given.secret()));
        if (owner.isPresent()) {
            return admit(Caller.withPrincipal(request, owner.get()));
        }
        if (password.isPresent() && (cluster.acceptsPasswords() || !own.areAnybody())) {
            return checkPassword(request, password.get());
        }
        Optional<String> token = Presented.token(request);
        if (token.isPresent() && (cluster.acceptsTokens() || !own.areAnybody())) {
            return checkToken(request, token.get());
        }
        // The certificate of a forwarded call is the forwarding node's, not the caller's.
        Optional<Identity> certified = own.areAnybody() && !PassedCall.isOne(request)
                ? Presented.certificate(request)
                        .flatMap(cluster::certificateUser)
                        .map(Identity::ofUser)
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
        return Logins.check(
                own.limit(),
                request,
                () -> own.verify(request)
                        .user()
                        .or(() -> Optional.of(given.user())
                                .filter(user ->
                                        cluster.acceptsPasswords() && cluster.knowsPassword(user, given.secret()))
                                .map(Identity::ofUser)),
                () -> {
                    LoginResult verdict = own.verify(request);
                    return verdict.user().isEmpty() && cluster.acceptsPasswords()
                            ? cluster.checkPassword(given.user(), given.secret())
                            : verdict;
                },
                user -> decide(request, user));
    }

    private Gate.Passage checkToken(HttpRequest request, String token) {
        boolean lacksKeys = cluster.acceptsTokens() && !cluster.hasTokenKeys();
        Supplier<LoginResult> check = () -> {
            LoginResult verdict = own.verify(request);
            return verdict.user().isEmpty() && cluster.acceptsTokens() ? cluster.checkToken(token) : verdict;
        };
        return Logins.check(
                own.limit(),
                request,
                () -> check.get().user(),
                check,
                user -> user.isEmpty() && lacksKeys
                        ? new Gate.Passage.Answered(Callers.keysNotLoaded())
                        : decide(request, user));
    }

    private Gate.Passage decide(HttpRequest request, Optional<Identity> user) {
        if (user.isEmpty()) {
            return new Gate.Passage.Answered(own.refusal(request, cluster.acceptsPasswords(), cluster.acceptsTokens()));
        }
        Identity caller = cluster.enforcesAcls() ? user.get() : Callers.withoutGroups(user.get());
        return admit(Caller.named(request, caller));
    }
}
