package io.ottla.protocol.api;

import java.util.concurrent.Executor;

/** A connection whose timers never fire. */
public final class IdleConnection implements ClientConnection {
    private boolean sentElsewhere;

    public boolean wasSentElsewhere() {
        return sentElsewhere;
    }

    @Override
    public void sendElsewhere() {
        sentElsewhere = true;
    }

    @Override
    public String id() {
        return "test";
    }

    @Override
    public Executor eventLoop() {
        return Runnable::run;
    }

    @Override
    public Cancellable schedule(Runnable task, long delayMs) {
        return () -> {};
    }

    @Override
    public void closeAfterReplies() {
        throw new AssertionError("the handler closed the connection");
    }
}
