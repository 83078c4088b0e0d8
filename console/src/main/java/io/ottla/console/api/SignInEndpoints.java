package io.ottla.console.api;

import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.model.headers.RawHeader;
import akka.http.javadsl.server.Route;
import akka.util.ByteString;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.ottla.console.monitor.ConsoleJson;
import io.ottla.parts.PartContext;
import io.ottla.web.ConsoleRequests;
import io.ottla.web.Json;
import io.ottla.web.access.OidcSignIn;
import io.ottla.web.endpoint.Call;
import io.ottla.web.endpoint.CallPool;
import io.ottla.web.endpoint.Endpoint;
import io.ottla.web.endpoint.Endpoints;
import io.ottla.web.endpoint.HttpError;
import io.ottla.web.endpoint.OpenApi;
import io.ottla.web.endpoint.Right;
import io.ottla.web.peer.NodeKey;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The sign-in and sign-out through OpenID Connect. Anybody may call it, so it has threads of its own. */
public final class SignInEndpoints implements AutoCloseable {
    private static final int THREADS = 4;
    private static final int QUEUED_CALLS = 32;

    private final CallPool pool = new CallPool(
            "ottla-sign-in",
            THREADS,
            QUEUED_CALLS,
            "This node has too many sign-ins; retry, or use another node",
            Backend.TIMEOUT);
    private final PartContext node;
    private final List<Endpoint> endpoints;
    private final Route route;

    record Offer(OidcSignIn.@Nullable Start oidc) {}

    /** Starts no thread. */
    public SignInEndpoints(PartContext node) {
        this.node = node;
        endpoints = List.of(
                Endpoint.get(
                                ConsoleRequests.SIGN_IN,
                                "Say where users sign in, if an issuer is set up",
                                Endpoint.blocking(pool, SignInEndpoints::offer))
                        .answering("ConsoleSignInOffer")
                        .needs(Right.NONE),
                Endpoint.post(
                                ConsoleRequests.SIGN_IN,
                                "Exchange a code or a refresh token for a bearer token",
                                Endpoint.blockingWithBody(pool, this::exchange))
                        .taking("ConsoleSignInGrant")
                        .answering("ConsoleSignIn")
                        .needs(Right.NONE),
                Endpoint.post(
                                ConsoleRequests.SIGN_OUT,
                                "Revoke a refresh token at the issuer",
                                Endpoint.blockingWithBody(pool, this::signOut))
                        .taking("ConsoleSignOut")
                        .answering("ConsoleDone")
                        .needs(Right.NONE));
        route = new Endpoints(node.system(), node.observer(), endpoints).route();
    }

    /** Serves the endpoints. */
    public Route route() {
        return route;
    }

    /** The endpoints as an OpenAPI document. */
    public ObjectNode description() {
        return OpenApi.describe("Ottla console", endpoints, "/io/ottla/console/schemas/cluster.json");
    }

    private static HttpResponse offer(Call call) {
        return respond(
                new Offer(OidcSignIn.of(call.request()).map(OidcSignIn::start).orElse(null)));
    }

    private static OidcSignIn signIn(Call call) {
        return OidcSignIn.of(call.request())
                .orElseThrow(() -> HttpError.of(404, "This node has no ottla.http.oidc.client.id"));
    }

    private HttpResponse signOut(Call call, ByteString body) {
        signIn(call).signOut(node.peers().key(), ChangeRequest.of(body).text("refresh_token"));
        return respond(ChangeRequest.DONE);
    }

    private HttpResponse exchange(Call call, ByteString body) {
        OidcSignIn signIn = signIn(call);
        NodeKey key = node.peers().key();
        ChangeRequest grant = ChangeRequest.of(body);
        return respond(
                grant.has("refresh_token")
                        ? signIn.renew(key, grant.text("refresh_token"))
                        : signIn.redeem(
                                key,
                                grant.text("code"),
                                grant.text("code_verifier"),
                                grant.text("redirect_uri"),
                                grant.text("nonce")));
    }

    private static HttpResponse respond(Object value) {
        return Json.response(200, ConsoleJson.MAPPER.valueToTree(value))
                .addHeader(RawHeader.create("Cache-Control", "no-store"));
    }

    @Override
    public void close() {
        pool.close();
    }
}
