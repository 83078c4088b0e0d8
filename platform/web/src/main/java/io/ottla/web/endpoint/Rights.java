package io.ottla.web.endpoint;

import akka.http.javadsl.model.AttributeKey;
import akka.http.javadsl.model.AttributeKeys;
import akka.http.javadsl.model.HttpMethod;
import akka.http.javadsl.model.HttpMethods;
import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.RemoteAddress;
import io.ottla.keys.Identity;
import io.ottla.web.Caller;
import java.net.InetAddress;
import java.util.Locale;
import org.apache.kafka.common.acl.AclOperation;

/**
 * What a caller may do. Every check uses the current ACLs. Thread-safe.
 *
 * @param principal the text of an {@link Identity}, such as {@code User:alice}
 * @param api names the request in the audit log
 */
public record Rights(Authority authority, String principal, InetAddress address, String api) {
    /** The rights on a port without an authorizer. */
    public static final Rights ALL = new Rights(
            (caller, operation, resource, audited) -> true, Caller.ANONYMOUS, InetAddress.getLoopbackAddress(), "");

    private static final AttributeKey<Rights> KEY = AttributeKey.create("ottla-rights", Rights.class);
    static final int FORBIDDEN = 40301;
    private static final int MAX_API_CHARS = 200;

    /** The cluster's authorizer. */
    @FunctionalInterface
    public interface Authority {
        /** Decides without blocking. An audited decision goes to the audit log. */
        boolean allows(Rights caller, AclOperation operation, AclResource resource, boolean audited);

        /** Whether ACLs are switched on. */
        default boolean enforcesAcls() {
            return false;
        }
    }

    /** The rights of a request's caller. */
    public static Rights of(HttpRequest request) {
        return request.getAttribute(KEY).orElse(ALL);
    }

    /** Subjects an authenticated request to an authorizer. */
    public static HttpRequest attach(HttpRequest request, Authority authority) {
        InetAddress address = request.getAttribute(AttributeKeys.remoteAddress)
                .flatMap(RemoteAddress::getAddress)
                .orElseThrow();
        String api = request.method().value() + " " + request.getUri().path();
        return request.addAttribute(
                KEY,
                new Rights(
                        authority,
                        Caller.of(request),
                        address,
                        api.substring(0, Math.min(api.length(), MAX_API_CHARS))));
    }

    /** The operation on the cluster that a route needs if it names no right. */
    public static AclOperation defaultOperation(HttpMethod method) {
        return method.equals(HttpMethods.GET) ? AclOperation.DESCRIBE : AclOperation.ALTER;
    }

    /** A copy of these rights under another API name in the audit log. */
    public Rights withApi(String name) {
        return new Rights(authority, principal, address, name);
    }

    /** Whether the caller has a right. Not audited: for filtering lists. */
    public boolean may(AclOperation operation, AclResource resource) {
        return authority.allows(this, operation, resource, false);
    }

    /** Throws an {@link HttpError} with status 403 unless the caller has a right. Audited. */
    public void require(AclOperation operation, AclResource resource) {
        require(operation, resource, resource.type().name().toLowerCase(Locale.ROOT) + " " + resource.name());
    }

    /** Repeats a check during a stream. Only a denial is audited. */
    public void requireStill(AclOperation operation, AclResource resource) {
        if (!may(operation, resource)) {
            require(operation, resource);
        }
    }

    /** Requires a right on a resource whose name the caller must not learn; the error uses the description. */
    public void require(AclOperation operation, AclResource resource, String description) {
        if (!authority.allows(this, operation, resource, true)) {
            throw HttpError.coded(
                    FORBIDDEN,
                    Identity.principalOf(principal) + " is not authorized: it needs an ACL that allows " + operation
                            + " on " + description);
        }
    }
}
