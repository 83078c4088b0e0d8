package io.ottla.multinode.oracle;

/** An implementation of the Streams API. */
enum Library {
    KAFKA,
    OTTLA;

    Library other() {
        return this == KAFKA ? OTTLA : KAFKA;
    }
}
