package io.ottla.web;

import akka.http.javadsl.model.HttpHeader;
import akka.http.javadsl.model.HttpMethods;
import akka.http.javadsl.model.HttpRequest;

/** Recognizes the requests of the browser console. Its files hold no data and need no login. */
public final class ConsoleRequests {
    /** The path below which the console's files are served. */
    public static final String FILES = "/console/static/";

    /** The path by which the console signs in through OpenID Connect. */
    public static final String SIGN_IN = "/console/sign-in";

    /** The path by which it gives its refresh token back. */
    public static final String SIGN_OUT = "/console/sign-out";

    private static final long MAX_SIGN_IN_BYTES = 32 * 1024;
    private static final String JDK_DEFAULT_ACCEPT = "image/gif, image/jpeg";

    private ConsoleRequests() {}

    /** Whether a browser opens {@code /}. The JDK's URL connection also names HTML first, but expects JSON. */
    public static boolean isPage(HttpRequest request) {
        return request.getUri().path().equals("/")
                && request.method().equals(HttpMethods.GET)
                && request.getHeader("Accept")
                        .map(HttpHeader::value)
                        .filter(accept -> accept.startsWith("text/html") && !accept.contains(JDK_DEFAULT_ACCEPT))
                        .isPresent();
    }

    /** Whether the request reads the page or one of its files. */
    public static boolean isStatic(HttpRequest request) {
        return isPage(request)
                || (request.method().equals(HttpMethods.GET)
                        && request.getUri().path().startsWith(FILES));
    }

    /** Whether the request is part of a sign-in or a sign-out. Anybody may send one, so its body must be small. */
    public static boolean isSignIn(HttpRequest request) {
        String path = request.getUri().path();
        return (path.equals(SIGN_IN) || path.equals(SIGN_OUT))
                && request.entity().getContentLengthOption().orElse(Long.MAX_VALUE) <= MAX_SIGN_IN_BYTES;
    }

    /** Whether the console's script calls. A Basic challenge would cover its sign-in form with the browser's. */
    public static boolean isScript(HttpRequest request) {
        return request.getHeader("X-Requested-With")
                .filter(header -> header.value().equals("ottla-console"))
                .isPresent();
    }
}
