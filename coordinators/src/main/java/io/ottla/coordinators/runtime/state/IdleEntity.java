package io.ottla.coordinators.runtime.state;

/** The small form of an {@link Entity} that waits for nothing, such as a finished transactional id or a group without members. */
public interface IdleEntity {
    /** An entity of which nothing is left. */
    IdleEntity NOTHING = new IdleEntity() {
        @Override
        public long heapBytes() {
            return 0;
        }

        @Override
        public EntityListing listing(String id) {
            throw new IllegalStateException("nothing is left of " + id);
        }

        @Override
        public void restore(Entity fresh) {}
    };

    /** About what it takes on the heap, beside its name. */
    long heapBytes();

    /** As it appears in lists. */
    EntityListing listing(String id);

    /** Makes a new entity of its kind what the idle one was. Once that entity replays a record, this form is void. */
    void restore(Entity fresh);
}
