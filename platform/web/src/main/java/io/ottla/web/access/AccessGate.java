package io.ottla.web.access;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.DispatcherSelector;
import akka.http.javadsl.model.HttpHeader;
import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.model.StatusCodes;
import io.ottla.web.Caller;
import io.ottla.web.ConsoleRequests;
import io.ottla.web.Exchange;
import io.ottla.web.Gate;
import io.ottla.web.JsonError;
import io.ottla.web.endpoint.StreamGuard;
import io.ottla.web.health.HealthCheck;
import io.ottla.web.peer.NodeKey;
import io.ottla.web.peer.PassedCall;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Supplier;

/** Admits authenticated callers and allowed origins. Reloads the user, token and key files when they change. */
public final class AccessGate implements Gate {
    private static final Duration REFRESH = Duration.ofSeconds(10);

    private final Callers callers;
    private final Optional<ClusterCallers> cluster;
    private final Sites sites;
    private final Cors cors;
    private final Optional<HostNames> names;
    private final Supplier<NodeKey> nodes;
    private final Optional<OidcSignIn> signIn;
    private final Supplier<NodeKey> tickets;

    private AccessGate(
            Callers callers,
            Optional<ClusterCallers> cluster,
            Sites sites,
            Supplier<NodeKey> nodes,
            Optional<OidcSignIn> signIn,
            Supplier<NodeKey> tickets) {
        this.tickets = tickets;
        this.signIn = signIn;
        this.cluster = cluster;
        this.sites = sites;
        this.callers = callers;
        this.cors = new Cors(Set.copyOf(sites.origins()));
        this.names = sites.hosts().map(HostNames::of);
        this.nodes = nodes;
    }

    /**
     * A gate.
     *
     * @param users a file with a line {@code name: password} for each user; without it there are none
     * @param tokens a file with a line {@code name: token} for each token; without users and tokens everybody may call
     * @param signed whose signed tokens count besides, if anybody's
     * @param sites what browsers may do
     * @param nodes the key by which calls count that other nodes pass on
     * @throws IllegalArgumentException that says what is wrong with a file
     */
    public static AccessGate of(
            ActorSystem<?> system,
            Optional<Path> users,
            Optional<Path> tokens,
            Optional<JwtSettings> signed,
            Sites sites,
            Supplier<NodeKey> nodes) {
        Callers callers = callers(users, tokens, signed);
        if (!callers.areAnybody()) {
            system.scheduler()
                    .scheduleWithFixedDelay(
                            Duration.ZERO,
                            REFRESH,
                            callers::refresh,
                            system.dispatchers().lookup(DispatcherSelector.blocking()));
        }
        return new AccessGate(callers, Optional.empty(), sites, nodes, Optional.empty(), nodes);
    }

    /** A copy of this gate whose passwords and tokens must pass this limit. */
    public AccessGate limitedBy(LoginLimit limit) {
        Callers limited = new Callers(callers.users(), callers.tokens(), callers.signed(), limit);
        return new AccessGate(
                limited,
                cluster.map(known -> new ClusterCallers(limited, known.cluster())),
                sites,
                nodes,
                signIn,
                tickets);
    }

    /** A copy of this gate that also admits the cluster's users, and subjects every caller to the cluster's ACLs. */
    public AccessGate with(ClusterUsers users) {
        return new AccessGate(callers, Optional.of(new ClusterCallers(callers, users)), sites, nodes, signIn, tickets);
    }

    /** A copy of this gate that lets the console's users sign in at the issuer of its signed tokens. */
    public AccessGate withSignIn(OidcSettings client) {
        OidcSettings.requireIssuer(callers.signed().map(SignedTokens::settings));
        return new AccessGate(
                callers,
                cluster,
                sites,
                nodes,
                callers.signed().map(tokens -> new OidcSignIn(client, tokens)),
                tickets);
    }

    /** A copy of this gate that accepts the {@link StreamTickets} that were issued under this key. */
    public AccessGate withTickets(Supplier<NodeKey> key) {
        return new AccessGate(callers, cluster, sites, nodes, signIn, key);
    }

    /** Only reads the files, and throws as {@link #of} would. */
    public static void check(Optional<Path> users, Optional<Path> tokens, Optional<JwtSettings> signed) {
        callers(users, tokens, signed);
    }

    private static Callers callers(Optional<Path> users, Optional<Path> tokens, Optional<JwtSettings> signed) {
        return new Callers(
                users.map(Secrets::of),
                tokens.map(Secrets::of),
                signed.map(settings -> SignedTokens.of(settings, System::nanoTime)),
                LoginLimit.NONE);
    }

    @Override
    public Passage pass(HttpRequest request) {
        if (cors.isCrossSite(request)) {
            Exchange.of(request).markCrossSite();
        }
        Optional<HttpResponse> answer = misdirected(request).or(() -> cors.answer(request));
        if (answer.isPresent()) {
            return new Passage.Answered(answer.get());
        }
        return StreamTickets.isIn(request) ? withTicket(request) : passedOn(offeringSignIn(request));
    }

    private Passage withTicket(HttpRequest request) {
        return StreamTickets.redeem(tickets.get(), request, System.currentTimeMillis())
                .map(this::passedOn)
                .orElseGet(() -> new Passage.Answered(JsonError.response(
                        StatusCodes.UNAUTHORIZED,
                        "The ticket has expired, or was issued for another path or query; get a new one")));
    }

    private HttpRequest offeringSignIn(HttpRequest request) {
        return signIn.isPresent() && ConsoleRequests.isSignIn(request)
                ? signIn.get().attachTo(request, callers.limit())
                : request;
    }

    private Optional<HttpResponse> misdirected(HttpRequest request) {
        return names.filter(known -> !cors.allows(request)).flatMap(known -> known.refusal(request));
    }

    /** A forwarded call carries the principal that another node has authenticated. */
    private Passage passedOn(HttpRequest request) {
        Optional<String> principal = PassedCall.isOne(request)
                ? PassedCall.principal(nodes.get(), request, System.currentTimeMillis())
                : Optional.empty();
        return principal
                .filter(known -> !known.equals(Caller.ANONYMOUS))
                .map(known -> Caller.withPrincipal(request, known))
                .<Passage>map(named -> cluster.isPresent() ? cluster.get().admit(named) : new Passage.Through(named))
                .orElseGet(() -> rechecked(request, authenticate(request)));
    }

    private Passage authenticate(HttpRequest request) {
        if (!Gate.isPublic(request) && Presented.hasExpiredCertificate(request)) {
            // A client with a renewed certificate shows it only on a new connection.
            return new Passage.Answered(JsonError.response(
                            StatusCodes.UNAUTHORIZED, "The client certificate has expired, or is not valid yet")
                    .addHeader(HttpHeader.parse("Connection", "close")));
        }
        return cluster.isPresent() ? cluster.get().pass(request) : callers.pass(request);
    }

    /** Lets the streams of an admitted request repeat its authentication. */
    private Passage rechecked(HttpRequest request, Passage passage) {
        if (passage instanceof Passage.Pending pending) {
            return new Passage.Pending(pending.decision().thenApply(decided -> rechecked(request, decided)));
        }
        if (passage instanceof Passage.Through through
                && (cluster.isPresent()
                        || !callers.areAnybody()
                        || Presented.certificate(request).isPresent())) {
            String principal = Caller.of(through.request());
            StreamLogin login =
                    new StreamLogin(() -> hasUnexpiredJwt(request), () -> admits(authenticate(request), principal));
            return new Passage.Through(StreamGuard.attach(through.request(), login));
        }
        return passage;
    }

    private boolean hasUnexpiredJwt(HttpRequest request) {
        return callers.tokens().isEmpty()
                && Presented.token(request).filter(SignedTokens::isUnexpired).isPresent();
    }

    private static CompletionStage<Boolean> admits(Passage passage, String principal) {
        if (passage instanceof Passage.Pending pending) {
            return pending.decision().thenCompose(decided -> admits(decided, principal));
        }
        if (passage instanceof Passage.Answered answered
                && answered.response().status().equals(StatusCodes.SERVICE_UNAVAILABLE)) {
            return CompletableFuture.failedFuture(new RejectedExecutionException("the login cannot be checked now"));
        }
        return CompletableFuture.completedFuture(passage instanceof Passage.Through through
                && Caller.of(through.request()).equals(principal));
    }

    @Override
    public HttpResponse complete(HttpRequest request, HttpResponse response) {
        return cors.complete(request, response);
    }

    /** Not ready until the keys for signed tokens are loaded; empty if signed tokens are not configured. */
    public Optional<HealthCheck> health() {
        return callers.signed().map(tokens -> tokens);
    }
}
