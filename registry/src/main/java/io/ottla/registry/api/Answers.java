package io.ottla.registry.api;

import akka.http.javadsl.model.HttpResponse;
import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.limits.fairness.LimitRefusals;
import io.ottla.limits.fairness.Turns;
import io.ottla.registry.SchemaRegistry;
import io.ottla.registry.SubjectLanes;
import io.ottla.registry.state.Decision;
import io.ottla.registry.state.Registration;
import io.ottla.registry.state.RegistryImage;
import io.ottla.registry.state.SchemaVersion;
import io.ottla.registry.store.Outcome;
import io.ottla.registry.store.RegistryUnavailable;
import io.ottla.web.Caller;
import io.ottla.web.Futures;
import io.ottla.web.endpoint.Call;
import io.ottla.web.endpoint.HttpError;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Calls the registry and converts its results to HTTP responses. */
final class Answers {
    private static final Logger log = LoggerFactory.getLogger(Answers.class);
    private static final int STORE_FAILED = 50001;

    /** The registry works on calls in their order, so another user's call waits for at most so many of each user. */
    private static final int CALLS_PER_USER = 8;

    private static final long MAX_WAIT_NANOS = TimeUnit.SECONDS.toNanos(10);

    private final SchemaRegistry registry;
    private final Turns turns = new Turns(CALLS_PER_USER);
    private final SubjectLanes subjects = new SubjectLanes();

    Answers(SchemaRegistry registry) {
        this.registry = registry;
    }

    SchemaRegistry registry() {
        return registry;
    }

    /** Answers with what is read from the newest state. */
    CompletionStage<HttpResponse> read(Call call, Function<RegistryImage, JsonNode> question) {
        requireAcceptable(call);
        return inTurn(call, () -> registry.read(question)).thenApply(answer -> json(call, answer));
    }

    /** Answers a question that parses or compares schemas of the call's subject. */
    CompletionStage<HttpResponse> examine(Call call, Function<RegistryImage, JsonNode> question) {
        requireAcceptable(call);
        return inSubjectsTurn(call, () -> registry.examine(Paths.subject(call), question))
                .thenApply(answer -> json(call, answer));
    }

    /** Registers a schema under the call's subject. */
    CompletionStage<HttpResponse> register(
            Call call, Function<RegistryImage, Registration.Request> request, Function<SchemaVersion, JsonNode> shown) {
        requireAcceptable(call);
        return inSubjectsTurn(
                        call, () -> registry.register(Caller.principal(call.caller()), Paths.subject(call), request))
                .thenApply(answer -> json(call, shown.apply(answer)));
    }

    /** Answers with plain text that is read from the newest state. */
    CompletionStage<HttpResponse> readText(Call call, Function<RegistryImage, String> question) {
        requireAcceptable(call);
        return inTurn(call, () -> registry.read(question)).thenApply(answer -> LargeAnswers.text(call, answer));
    }

    /** Answers with what a command came to. */
    <T> CompletionStage<HttpResponse> write(
            Call call, Function<RegistryImage, Decision<T>> command, Function<T, JsonNode> shown) {
        requireAcceptable(call);
        return inTurn(call, () -> registry.write(Caller.principal(call.caller()), command))
                .thenApply(answer -> json(call, shown.apply(answer)));
    }

    /** Many producers start at once, often without a login. Their calls for one subject must not take all turns of that user. */
    private <T> CompletionStage<T> inSubjectsTurn(Call call, Supplier<CompletionStage<Outcome<T>>> ask) {
        long arrivedNanos = System.nanoTime();
        return subjects.run(
                List.of(Caller.principal(call.caller()), Paths.subject(call)), () -> inTurn(call, arrivedNanos, ask));
    }

    private <T> CompletionStage<T> inTurn(Call call, Supplier<CompletionStage<Outcome<T>>> ask) {
        return inTurn(call, System.nanoTime(), ask);
    }

    private <T> CompletionStage<T> inTurn(Call call, long arrivedNanos, Supplier<CompletionStage<Outcome<T>>> ask) {
        return turns.hold(Caller.principal(call.caller()), call.system().executionContext(), () -> {
            if (System.nanoTime() - arrivedNanos > MAX_WAIT_NANOS) {
                LimitRefusals.HTTP_CALLS.add();
                throw HttpError.coded(STORE_FAILED, "The registry has not yet answered your earlier calls; retry");
            }
            return answered(ask.get());
        });
    }

    /** What the registry answered; fails with a refusal if it refused. */
    static <T> CompletionStage<T> answered(CompletionStage<Outcome<T>> outcome) {
        return outcome.handle((result, failure) -> {
            if (failure != null) {
                throw failed(failure);
            }
            if (result instanceof Outcome.Rejected<T> rejected) {
                throw HttpError.coded(
                        rejected.refusal().code(), rejected.refusal().message());
            }
            return ((Outcome.Done<T>) result).answer();
        });
    }

    private static RuntimeException failed(Throwable failure) {
        Throwable cause = Futures.unwrap(failure);
        if (cause instanceof RegistryUnavailable unavailable) {
            log.warn("a schema registry request failed", unavailable);
            return HttpError.coded(STORE_FAILED, String.valueOf(unavailable.getMessage()));
        }
        return cause instanceof RuntimeException unchecked ? unchecked : new CompletionException(cause);
    }

    /** Before anything is changed: whether the client will understand the answer. */
    static void requireAcceptable(Call call) {
        if (call.preferred(RegistryTypes.ANSWERS).isEmpty()) {
            throw HttpError.of(406, "HTTP 406 Not Acceptable");
        }
    }

    static HttpResponse json(Call call, JsonNode document) {
        return LargeAnswers.json(call, document);
    }
}
