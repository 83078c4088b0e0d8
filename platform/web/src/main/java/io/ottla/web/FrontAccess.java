package io.ottla.web;

import akka.http.javadsl.HttpsConnectionContext;
import java.util.Optional;

/**
 * The access control of an HTTP port.
 *
 * @param tls the front's certificate; without it the front speaks plain HTTP
 * @param gate stands before its routes
 */
public record FrontAccess(Optional<HttpsConnectionContext> tls, Gate gate) {
    /** Plain HTTP for everybody. */
    public static FrontAccess open() {
        return new FrontAccess(Optional.empty(), Gate.OPEN);
    }
}
