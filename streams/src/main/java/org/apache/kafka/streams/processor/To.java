package org.apache.kafka.streams.processor;

import java.util.Objects;

/** The destination of a forwarded record. */
public class To {
    protected String childName;
    protected long timestamp = -1;

    private To() {}

    protected To(To other) {
        childName = other.childName;
        timestamp = other.timestamp;
    }

    public static To all() {
        return new To();
    }

    public static To child(String name) {
        To to = new To();
        to.childName = name;
        return to;
    }

    protected void update(To other) {
        childName = other.childName;
        timestamp = other.timestamp;
    }

    public To withTimestamp(long timestamp) {
        this.timestamp = timestamp;
        return this;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof To that && Objects.equals(childName, that.childName) && timestamp == that.timestamp;
    }

    @Override
    public int hashCode() {
        return Objects.hash(childName, timestamp);
    }
}
