package org.apache.kafka.streams.query;

import java.util.Objects;

/** The position that a store must have reached to answer. */
public class PositionBound {
    private final Position position;

    private PositionBound(Position position) {
        this.position = position;
    }

    public static PositionBound unbounded() {
        return new PositionBound(Position.emptyPosition());
    }

    public static PositionBound at(Position position) {
        return new PositionBound(position.copy());
    }

    public boolean isUnbounded() {
        return position.isEmpty();
    }

    public Position position() {
        return position;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof PositionBound that && Objects.equals(position, that.position);
    }

    @Override
    public int hashCode() {
        throw new UnsupportedOperationException("A bound holds a position, which can change, so it cannot be hashed");
    }

    @Override
    public String toString() {
        return "PositionBound{position=" + position + "}";
    }
}
