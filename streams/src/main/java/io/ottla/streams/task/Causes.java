package io.ottla.streams.task;

import java.util.Objects;
import java.util.stream.Stream;

/** Lists an error and its causes. The depth is limited because causes can form a cycle. */
public final class Causes {
    private Causes() {}

    /** The error comes first. */
    public static Stream<Throwable> of(Throwable error) {
        return Stream.iterate(error, Objects::nonNull, Throwable::getCause).limit(20);
    }
}
