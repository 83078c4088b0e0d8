package io.ottla.http.rest.stream;

import akka.NotUsed;
import akka.actor.typed.DispatcherSelector;
import akka.stream.javadsl.Flow;
import io.ottla.http.rest.format.ChosenFormats;
import io.ottla.limits.fairness.Turns;
import io.ottla.web.Caller;
import io.ottla.web.endpoint.Call;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Supplier;

/** Where records become text. Decoding by a schema may block or take long, so it has threads of its own, on which users take turns. */
public final class Rendering {
    /** The dispatcher has more threads. */
    private static final Turns TURNS = new Turns(8);

    private Rendering() {}

    static <R, T> Flow<R, T, NotUsed> each(Call call, ChosenFormats format, Function<R, T> render) {
        return format.waits()
                ? Flow.<R>create().mapAsync(1, records -> of(call, format, () -> render.apply(records)))
                : Flow.fromFunction(render::apply);
    }

    /** Renders on the calling thread, unless the formats need a schema. */
    public static <T> CompletionStage<T> of(Call call, ChosenFormats format, Supplier<T> render) {
        if (!format.waits()) {
            return CompletableFuture.completedFuture(render.get());
        }
        Executor threads =
                call.system().dispatchers().lookup(DispatcherSelector.fromConfig("ottla.http.decode-dispatcher"));
        return TURNS.hold(
                Caller.principal(call.caller()), threads, () -> CompletableFuture.supplyAsync(render, threads));
    }
}
