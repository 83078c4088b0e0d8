package io.ottla.protocol.api;

import io.ottla.actors.access.Caller;
import io.ottla.limits.logging.AuditLog;
import io.ottla.protocol.Broker;
import io.ottla.protocol.outbound.connection.Tickets;
import org.apache.kafka.common.security.auth.KafkaPrincipal;

/**
 * The context that a handler receives with a request's body.
 *
 * @param version the API version of the request
 * @param clientId the client's name for itself, empty if it gave none
 * @param caller who asks
 * @param connection the connection it came in by
 * @param buffer the memory it was read into
 * @param quota the quotas that apply to it
 * @param voucher what followed {@link #VOUCHER_MARK} in the client id, not yet verified; empty for most clients
 */
public record RequestContext(
        short version,
        String clientId,
        Caller caller,
        ClientConnection connection,
        RequestBuffer buffer,
        RequestQuota quota,
        String voucher) {
    /** In the client id of a node's own client, it precedes the node's word for whom that client works. */
    public static final String VOUCHER_MARK = "#ottla-for:";

    /** The context of a request as it arrives. Quotas, metrics and handlers see its client id without a voucher. */
    public static RequestContext arriving(
            short version, String clientId, Caller caller, ClientConnection connection, RequestBuffer buffer) {
        int mark = clientId.indexOf(VOUCHER_MARK);
        return mark < 0
                ? new RequestContext(version, clientId, caller, connection, buffer)
                : new RequestContext(
                        version,
                        clientId.substring(0, mark),
                        caller,
                        connection,
                        buffer,
                        RequestQuota.NONE,
                        clientId.substring(mark + VOUCHER_MARK.length()));
    }
    /** The context of a request without quotas. */
    public RequestContext(
            short version, String clientId, Caller caller, ClientConnection connection, RequestBuffer buffer) {
        this(version, clientId, caller, connection, buffer, RequestQuota.NONE, "");
    }

    /** The context of a request whose body refers to no buffer. */
    public RequestContext(short version, String clientId, Caller caller, ClientConnection connection) {
        this(version, clientId, caller, connection, RequestBuffer.NONE);
    }

    /** A copy of this context under these quotas. */
    public RequestContext withQuota(RequestQuota other) {
        return new RequestContext(version, clientId, caller, connection, buffer, other, voucher);
    }

    /** Who makes the changes of this request, for the audit log. */
    public AuditLog.Author author(Broker broker) {
        // The address comes first, because a long client id is cut.
        return new AuditLog.Author(user(broker).toString(), caller.address().getHostAddress() + " " + clientId);
    }

    /** The user that a node vouches for, or else the caller. */
    public KafkaPrincipal user(Broker broker) {
        return voucher.isEmpty()
                ? caller.principal()
                : Tickets.vouchedFor(broker.metadata().image(), voucher).orElse(caller.principal());
    }
}
