package io.ottla.web.access;

import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.model.StatusCodes;
import akka.http.javadsl.model.headers.RawHeader;
import io.ottla.keys.Identity;
import io.ottla.web.Caller;
import io.ottla.web.ConsoleRequests;
import io.ottla.web.Gate;
import io.ottla.web.JsonError;
import java.util.Optional;

/**
 * Authenticates callers by password (basic) or token (bearer). A caller with a trusted certificate and no other
 * credentials gets the certificate's name. Health endpoints are open, because load balancers and orchestrators have no
 * credentials.
 *
 * @param users names and passwords, if users may call
 * @param tokens names and tokens, if tokens count
 * @param signed tokens that are signed, if they count
 * @param limit slows down those who guess
 */
record Callers(Optional<Secrets> users, Optional<Secrets> tokens, Optional<SignedTokens> signed, LoginLimit limit) {

    /** Whether nobody is asked who he is. */
    boolean areAnybody() {
        return users.isEmpty() && tokens.isEmpty() && signed.isEmpty();
    }

    /** Lets a call through with the name of who makes it; refuses one that nobody known makes. */
    Gate.Passage pass(HttpRequest request) {
        if (areAnybody()) {
            return new Gate.Passage.Through(
                    certified(request).map(user -> Caller.named(request, user)).orElse(request));
        }
        if (Gate.isPublic(request)) {
            return new Gate.Passage.Through(request);
        }
        return Presented.password(request).isPresent()
                        || Presented.token(request).isPresent()
                ? Logins.check(
                        limit,
                        request,
                        () -> verify(request).user(),
                        () -> verify(request),
                        user -> decide(request, user))
                : decide(request, Optional.empty());
    }

    private Gate.Passage decide(HttpRequest request, Optional<Identity> user) {
        return user.isPresent()
                ? new Gate.Passage.Through(Caller.named(request, withoutGroups(user.get())))
                : new Gate.Passage.Answered(refusal(request, false, false));
    }

    /** Only ACLs look at groups. */
    static Identity withoutGroups(Identity user) {
        return new Identity(user.principal(), Identity.NO_GROUPS);
    }

    /** Looks whether files and keys have changed. Blocks. */
    void refresh() {
        users.ifPresent(Secrets::refresh);
        tokens.ifPresent(Secrets::refresh);
        signed.ifPresent(SignedTokens::refresh);
    }

    /** The response to an unknown caller. It also offers the schemes that the cluster's users have. */
    HttpResponse refusal(HttpRequest request, boolean clusterPasswords, boolean clusterTokens) {
        if (Presented.token(request).isPresent()
                && signed.filter(known -> !known.hasKeys()).isPresent()) {
            return keysNotLoaded();
        }
        HttpResponse refusal = JsonError.response(StatusCodes.UNAUTHORIZED, "HTTP 401 Unauthorized");
        if ((users.isPresent() || clusterPasswords) && !ConsoleRequests.isScript(request)) {
            refusal =
                    refusal.addHeader(RawHeader.create("WWW-Authenticate", "Basic realm=\"ottla\", charset=\"UTF-8\""));
        }
        if (tokens.isPresent() || signed.isPresent() || clusterTokens) {
            refusal = refusal.addHeader(RawHeader.create("WWW-Authenticate", "Bearer realm=\"ottla\""));
        }
        return refusal;
    }

    static HttpResponse keysNotLoaded() {
        return JsonError.response(
                        StatusCodes.SERVICE_UNAVAILABLE,
                        "The keys that verify tokens are not loaded yet; retry the request")
                .addHeader(RawHeader.create("Retry-After", "10"));
    }

    /** Checks the request's password or token against the port's own. Call it only through the limit. */
    LoginResult verify(HttpRequest request) {
        return Presented.password(request)
                .map(this::verify)
                .or(() -> Presented.token(request).map(this::verify))
                .orElseThrow();
    }

    private LoginResult verify(Presented.Password given) {
        return users.isPresent() && users.get().holds(given.user(), given.secret())
                ? LoginResult.of(given.user())
                : LoginResult.refused("unknown user or wrong password: " + given.user());
    }

    private LoginResult verify(String token) {
        return tokens.flatMap(known -> known.holder(token))
                .map(LoginResult::of)
                .or(() -> signed.map(known -> known.verify(token)))
                .orElseGet(() -> LoginResult.refused("the token is unknown"));
    }

    private static Optional<Identity> certified(HttpRequest request) {
        return Presented.certificate(request)
                .map(certificate ->
                        Identity.ofUser(certificate.getSubjectX500Principal().getName()));
    }
}
