package io.ottla.parts.worker;

import java.util.Map;

/** The code of a part that runs in a {@link WorkerProcess}. It needs a public constructor without parameters. */
public interface Worker {
    /**
     * Starts serving on threads of its own.
     *
     * @return one line that tells the part how to reach it, such as a loopback URL
     */
    String start(Map<String, String> settings) throws Exception;

    /** Gets what {@link WorkerProcess#keepTelling} supplies, about every second after the start. It must not block. */
    default void hear(Map<String, String> news) {}

    /** Called when the node stops or dies. The process ends after five seconds at the latest. */
    void stop();
}
