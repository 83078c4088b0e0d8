package io.ottla.web;

import akka.http.javadsl.model.AttributeKey;
import akka.http.javadsl.model.AttributeKeys;
import akka.http.javadsl.model.HttpMethods;
import akka.http.javadsl.model.HttpProtocols;
import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.model.StatusCode;
import akka.http.javadsl.model.StatusCodes;
import akka.stream.StreamTcpException;
import io.ottla.limits.clients.ClientLoads;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** What the server knows about one request and its connection, beyond the request itself. Thread-safe. */
public final class Exchange {
    private static final AttributeKey<Exchange> KEY = AttributeKey.create("ottla-exchange", Exchange.class);
    private static final Set<StatusCode> DENIALS = Set.of(StatusCodes.UNAUTHORIZED, StatusCodes.FORBIDDEN);

    private final ConnectionWatch watch;
    private final Optional<Connection> connection;
    private final boolean head;

    /** Whether the node closes the connection behind the response. */
    private final boolean last;

    private final Delivery delivery;
    private volatile boolean tracked;

    private volatile boolean crossSite;
    private volatile boolean admitted;
    private volatile boolean streams;
    private volatile String caller = Caller.ANONYMOUS;
    private boolean responded;

    Exchange(HttpRequest request, ConnectionWatch watch) {
        this.watch = watch;
        this.connection = request.getAttribute(AttributeKeys.remoteAddress)
                .flatMap(remote ->
                        remote.getAddress().flatMap(host -> watch.find(new InetSocketAddress(host, remote.getPort()))));
        this.head = request.method().equals(HttpMethods.HEAD);
        this.last = request.protocol().equals(HttpProtocols.HTTP_1_0)
                || request.getHeader("connection")
                        .filter(header -> header.value().equalsIgnoreCase("close"))
                        .isPresent();
        this.delivery =
                new Delivery(() -> connection.map(Connection::isClientGone).orElse(true));
        connection.ifPresentOrElse(open -> open.requested(delivery), delivery::lost);
    }

    /** The exchange of a request that came through {@link HttpFront}. */
    public static Exchange of(HttpRequest request) {
        return request.getAttribute(KEY).orElseThrow();
    }

    /** About how much heap a request holds while it waits; 0 if it did not come through {@link HttpFront}. */
    public static long heapBytes(HttpRequest request) {
        long body = request.entity().isStrict()
                ? request.entity().getContentLengthOption().orElse(0)
                : 0;
        return request.getAttribute(KEY)
                .flatMap(exchange -> exchange.connection)
                .map(open -> open.footprint().requestBytes() + body)
                .orElse(0L);
    }

    /** Whether the client sent HEAD. Routes see it as GET, and the body of their response is dropped. */
    public boolean isHead() {
        return head;
    }

    /** Whether a browser sent it for a page of a site that is not allowed. A GET that changes state must refuse it. */
    public boolean isCrossSite() {
        return crossSite;
    }

    /** Called by the gate; see {@link #isCrossSite}. */
    public void markCrossSite() {
        crossSite = true;
    }

    /** Starts tracking the response. Call it before the route completes. */
    public Delivery delivery() {
        tracked = true;
        return delivery;
    }

    /** Counts the response as lost, even if its last byte is written. */
    public void markUndelivered() {
        delivery.lost();
    }

    /** Counts the call until its response is sent; false if the principal has its share of the connections. */
    public boolean startCall(String principal) {
        return principal.equals(Caller.ANONYMOUS)
                || connection.map(open -> watch.startCall(open, principal)).orElse(true);
    }

    /** Takes one of the places for endless responses; false if the principal has its share. It is released with the response. */
    public boolean reserveStream(String principal) {
        return connection.map(open -> watch.reserveStream(open, principal)).orElse(true);
    }

    /**
     * Counts what a route holds of one unfinished record of an {@link EndlessBody} or a WebSocket, in place of its last figure.
     *
     * @param refuse called on any thread if there is no room; it must not block, and the route must then drop the bytes
     */
    public void holdsRecord(long bytes, Runnable refuse) {
        connection.ifPresent(open -> open.footprint().holdsRecord(bytes, refuse));
    }

    HttpRequest forRoutes(HttpRequest request) {
        return (head ? request.withMethod(HttpMethods.GET) : request).addAttribute(KEY, this);
    }

    Optional<Delivery> trackedDelivery() {
        return tracked ? Optional.of(delivery) : Optional.empty();
    }

    /** The gate has let the request pass, and it is not a public one. */
    void admitted(boolean bodyIsComplete) {
        admitted = true;
        become(bodyIsComplete ? Footprint.Role.WORKING : Footprint.Role.USER);
    }

    /** The gate has found out who calls. */
    void calledBy(String known) {
        caller = known;
    }

    /** Counts the request for its client. */
    void count(ClientLoads loads, HttpRequest request, HttpResponse response) {
        connection.ifPresent(open -> open.load.answered(loads, caller, request, response));
    }

    /** A route holds another piece of the body. {@code refuse} fails the body. */
    synchronized void buffered(int bytes, Runnable refuse) {
        if (!responded) {
            connection.ifPresent(open -> open.footprint().buffered(bytes, refuse));
        }
    }

    synchronized void bodyEnded() {
        if (admitted && !responded) {
            become(Footprint.Role.WORKING);
        }
    }

    /** The route has made its response, which is not written yet. */
    synchronized void responding(HttpResponse response) {
        responded = true;
        boolean upgrades = response.status().equals(StatusCodes.SWITCHING_PROTOCOLS);
        if (upgrades) {
            connection.ifPresent(Connection::upgrade);
        }
        admitted = admitted && !DENIALS.contains(response.status());
        long length = response.entity().getContentLengthOption().orElse(-1);
        streams = admitted && !response.status().isFailure() && (upgrades || length < 0);
        connection.ifPresent(open -> open.footprint().responding(length));
        become(streams ? Footprint.Role.WORKING : admitted ? Footprint.Role.USER : Footprint.Role.STRANGER);
    }

    private void become(Footprint.Role role) {
        connection.ifPresent(open -> open.footprint().become(role));
    }

    void answered() {
        if (streams) {
            connection.ifPresent(open -> open.streamEnded(delivery));
        }
        connection.ifPresent(watch::answered);
    }

    /** The connection has ended, or carries the next request. */
    void superseded() {
        delivery.settle();
    }

    /** No further request comes on the connection. */
    void requestsEnded(@Nullable Throwable failure) {
        if (failure instanceof StreamTcpException && last) {
            // A client that has read the whole response still leaves TLS's closing message unread.
            delivery.lost();
        } else if (failure instanceof StreamTcpException) {
            delivery.connectionReset();
        }
    }
}
