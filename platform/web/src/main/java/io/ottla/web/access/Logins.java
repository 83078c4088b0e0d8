package io.ottla.web.access;

import akka.http.javadsl.model.AttributeKeys;
import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.RemoteAddress;
import akka.http.javadsl.model.StatusCodes;
import akka.http.javadsl.model.headers.RawHeader;
import io.ottla.keys.Identity;
import io.ottla.web.Exchange;
import io.ottla.web.Gate;
import io.ottla.web.JsonError;
import java.net.InetAddress;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;

/** Puts a request's password or token before the {@link LoginLimit}, and turns the result into a passage. */
final class Logins {
    private Logins() {}

    /** {@code decide} gets the user, or nothing for wrong credentials. A caller over the limit gets 503 without a check. */
    static Gate.Passage check(
            LoginLimit limit,
            HttpRequest request,
            Supplier<Optional<Identity>> quickCheck,
            Supplier<LoginResult> check,
            Function<Optional<Identity>, Gate.Passage> decide) {
        String credentials = request.getHeader("Authorization").orElseThrow().value();
        CompletableFuture<Gate.Passage> decision = limit.check(new LoginLimit.Attempt(
                        address(request), credentials, Exchange.heapBytes(request), quickCheck, check))
                .handle((user, busy) -> busy == null ? decide.apply(user) : tooMany())
                .toCompletableFuture();
        return decision.isDone() ? decision.join() : new Gate.Passage.Pending(decision);
    }

    private static Gate.Passage tooMany() {
        return new Gate.Passage.Answered(
                JsonError.response(StatusCodes.SERVICE_UNAVAILABLE, "Too many logins are waiting; retry the request")
                        .addHeader(RawHeader.create("Retry-After", "1")));
    }

    static String address(HttpRequest request) {
        return request.getAttribute(AttributeKeys.remoteAddress)
                .flatMap(RemoteAddress::getAddress)
                .map(InetAddress::getHostAddress)
                .orElse("unknown");
    }
}
