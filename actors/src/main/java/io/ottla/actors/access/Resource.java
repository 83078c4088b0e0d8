package io.ottla.actors.access;

import io.ottla.limits.conventions.LetterTopic;
import org.apache.kafka.common.resource.ResourceType;

/**
 * The resource of an authorization check.
 *
 * @param type the kind
 * @param name its name
 */
public record Resource(Type type, String name) {
    /** Kafka's resource types, and the subjects of the schema registry. */
    public enum Type {
        TOPIC(ResourceType.TOPIC, ""),
        GROUP(ResourceType.GROUP, ""),
        CLUSTER(ResourceType.CLUSTER, ""),
        TRANSACTIONAL_ID(ResourceType.TRANSACTIONAL_ID, ""),
        DELEGATION_TOKEN(ResourceType.DELEGATION_TOKEN, ""),
        USER(ResourceType.USER, ""),
        /** Kafka's tools know no such type, so its ACLs are topic ACLs with names that no topic can have. */
        SUBJECT(ResourceType.TOPIC, "subject:");

        final ResourceType aclType;
        final String aclPrefix;

        Type(ResourceType aclType, String aclPrefix) {
            this.aclType = aclType;
            this.aclPrefix = aclPrefix;
        }
    }

    /** The cluster itself. */
    public static final Resource CLUSTER = new Resource(Type.CLUSTER, "kafka-cluster");

    /** What stands for every resource of a type, as in Kafka's ACLs. */
    public static Resource anyOf(Type type) {
        return new Resource(type, "*");
    }

    /** A topic. */
    public static Resource topic(String name) {
        return new Resource(Type.TOPIC, name);
    }

    /** A group. */
    public static Resource group(String name) {
        return new Resource(Type.GROUP, name);
    }

    /** A subject of the schema registry. */
    public static Resource subject(String name) {
        return new Resource(Type.SUBJECT, name);
    }

    /** A transactional id. */
    public static Resource transactionalId(String name) {
        return new Resource(Type.TRANSACTIONAL_ID, name);
    }

    /** Whether this is a topic in which the nodes keep their own state. */
    public boolean ownedByNodes() {
        return type == Type.TOPIC && name.startsWith("_ottla_");
    }

    /** Whether this is, or would keep out, a topic in which the nodes keep dead letters. */
    boolean holdsLetters() {
        return type == Type.TOPIC && LetterTopic.isReserved(name);
    }
}
