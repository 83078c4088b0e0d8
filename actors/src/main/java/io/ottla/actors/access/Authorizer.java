package io.ottla.actors.access;

import io.ottla.actors.metadata.security.Acls;
import java.util.Optional;

/** Authorizes operations on resources. A node has one authorizer, and requests ask it through {@link Access}. */
@FunctionalInterface
public interface Authorizer {
    /** Lets everybody do everything: an open cluster. */
    Authorizer ALLOW_ALL = (caller, operation, resource) -> true;

    /** Whether the caller may do this. Writes nothing to the audit log. */
    boolean allows(Caller caller, Operation operation, Resource resource);

    /** Like {@link #allows}, and writes the decision to the audit log under the name of this API. */
    default boolean allowsAudited(Caller caller, Operation operation, Resource resource, String api) {
        return allows(caller, operation, resource);
    }

    /** Whether the caller may do this with at least one resource of the type, which need not exist (KIP-679). */
    default boolean allowsAny(Caller caller, Operation operation, Resource.Type type) {
        return allows(caller, operation, Resource.anyOf(type));
    }

    /** Whether the operation on this topic concerns the nodes' own topics, so that the right on the cluster does not cover it. */
    default boolean reserves(Operation operation, Resource topic) {
        return topic.ownedByNodes() || (operation == Operation.CREATE && topic.holdsLetters());
    }

    /** The ACLs in force; empty if ACLs are switched off. Decisions stay valid while this is the same object. */
    default Optional<Acls> acls() {
        return Optional.empty();
    }
}
