package io.ottla.web.endpoint;

/** What an HTTP caller needs a right on. */
public record AclResource(Type type, String name) {
    /** The cluster itself. */
    public static final AclResource CLUSTER = new AclResource(Type.CLUSTER, "kafka-cluster");

    /** The kinds of resources, named as in the broker's authorizer. */
    public enum Type {
        CLUSTER,
        TOPIC,
        GROUP,
        SUBJECT
    }

    /** A topic. */
    public static AclResource topic(String name) {
        return new AclResource(Type.TOPIC, name);
    }

    /** A consumer group or share group. */
    public static AclResource group(String name) {
        return new AclResource(Type.GROUP, name);
    }

    /** A subject of the schema registry, by its qualified name. */
    public static AclResource subject(String name) {
        return new AclResource(Type.SUBJECT, name);
    }
}
