package io.ottla.actors.relay.state;

import java.util.List;

/** How a follower gets the records at its offset. */
public sealed interface Route {
    /** They are on their way to the store. */
    Route WAIT = new Wait();

    /** The leader sends them itself, up to this offset. */
    record Direct(long below) implements Route {}

    /** The follower loads them. */
    record Load(List<Pointer> pointers) implements Route {}

    /** See {@link #WAIT}. */
    record Wait() implements Route {}
}
