package io.ottla.web.endpoint;

import akka.http.javadsl.server.Directives;
import io.ottla.web.RouteSource;
import java.util.function.Function;
import org.apache.kafka.common.acl.AclOperation;

/** What an endpoint requires of its caller. It is checked before the handler runs. */
@FunctionalInterface
public interface Right {
    /** Every admitted caller passes: the handler or the broker checks, or nothing needs protection. */
    Right NONE = call -> {};

    /** For endpoints that name no right: DESCRIBE on the cluster for GET, otherwise ALTER. */
    Right DEFAULT =
            call -> call.rights().require(Rights.defaultOperation(call.request().method()), AclResource.CLUSTER);

    /** Throws an {@link HttpError} with status 403 if the caller lacks the right. */
    void check(Call call);

    /** An operation on the resource that a call names. */
    static Right to(AclOperation operation, Function<Call, AclResource> resource) {
        return call -> call.rights().require(operation, resource.apply(call));
    }

    /** A part's routes. Unless they check rights, they are hidden from callers without the default right. */
    static RouteSource guard(RouteSource source) {
        if (source.checksRights()) {
            return source;
        }
        return () -> {
            var unchecked = source.route();
            return Directives.extractRequest(
                    request -> Rights.of(request).may(Rights.defaultOperation(request.method()), AclResource.CLUSTER)
                            ? unchecked
                            : Directives.reject());
        };
    }
}
