package io.ottla.web;

import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.HttpResponse;
import java.util.concurrent.CompletionStage;

/**
 * A filter that runs before all routes: lets a request through, or answers it itself. Called on the default dispatcher.
 */
public interface Gate {
    /** Lets everything through and changes nothing. */
    Gate OPEN = new Gate() {
        @Override
        public Passage pass(HttpRequest request) {
            return new Passage.Through(request);
        }

        @Override
        public HttpResponse complete(HttpRequest request, HttpResponse response) {
            return response;
        }
    };

    /** What becomes of a request. */
    sealed interface Passage {
        /** It goes on to the routes, with what the gate has found out about it. */
        record Through(HttpRequest request) implements Passage {}

        /** It does not get to the routes. */
        record Answered(HttpResponse response) implements Passage {}

        /** Another thread decides, because a password check takes milliseconds. */
        record Pending(CompletionStage<Passage> decision) implements Passage {}
    }

    /** Health probes, the console's files and its sign-in need no login. */
    static boolean isPublic(HttpRequest request) {
        String path = request.getUri().path();
        return (path.startsWith("/health/") && !path.equals("/health/"))
                || ConsoleRequests.isStatic(request)
                || ConsoleRequests.isSignIn(request);
    }

    /** Looks at a request before the routes do. */
    Passage pass(HttpRequest request);

    /** The routes' answer with what the client is to be told besides. */
    HttpResponse complete(HttpRequest request, HttpResponse response);
}
