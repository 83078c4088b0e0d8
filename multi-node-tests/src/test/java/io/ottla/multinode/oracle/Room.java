package io.ottla.multinode.oracle;

import java.util.concurrent.Semaphore;
import java.util.function.Supplier;

/** Lets only so many threads do a kind of work at a time, in the order of their arrival. */
final class Room {
    private final Semaphore places;

    Room(int places) {
        this.places = new Semaphore(places, true);
    }

    <T> T call(Supplier<T> work) {
        places.acquireUninterruptibly();
        try {
            return work.get();
        } finally {
            places.release();
        }
    }
}
