package io.ottla.protocol.api;

import io.ottla.actors.access.Access;
import io.ottla.actors.access.Operation;
import io.ottla.actors.access.Resource;
import java.util.EnumSet;
import java.util.Set;

/**
 * A caller's authorized operations on a resource, as the bit field of KIP-430: bit n stands for the ACL operation with
 * code n.
 */
public final class AuthorizedOperations {
    private AuthorizedOperations() {}

    /** The operations that the caller may do, out of all that make sense for this kind of resource. */
    public static int of(Access access, Resource resource) {
        int bits = 0;
        for (Operation operation : candidates(resource.type())) {
            if (access.permits(operation, resource)) {
                bits |= 1 << operation.aclOperation().code();
            }
        }
        return bits;
    }

    private static Set<Operation> candidates(Resource.Type type) {
        return switch (type) {
            case TOPIC, SUBJECT ->
                EnumSet.of(
                        Operation.READ,
                        Operation.WRITE,
                        Operation.CREATE,
                        Operation.DELETE,
                        Operation.ALTER,
                        Operation.DESCRIBE,
                        Operation.DESCRIBE_CONFIGS,
                        Operation.ALTER_CONFIGS);
            case GROUP ->
                EnumSet.of(
                        Operation.READ,
                        Operation.DELETE,
                        Operation.DESCRIBE,
                        Operation.DESCRIBE_CONFIGS,
                        Operation.ALTER_CONFIGS);
            case CLUSTER ->
                EnumSet.of(
                        Operation.CREATE,
                        Operation.ALTER,
                        Operation.DESCRIBE,
                        Operation.CLUSTER_ACTION,
                        Operation.DESCRIBE_CONFIGS,
                        Operation.ALTER_CONFIGS,
                        Operation.IDEMPOTENT_WRITE);
            case TRANSACTIONAL_ID -> EnumSet.of(Operation.WRITE, Operation.DESCRIBE, Operation.TWO_PHASE_COMMIT);
            case DELEGATION_TOKEN -> EnumSet.of(Operation.DESCRIBE);
            case USER -> EnumSet.of(Operation.CREATE_TOKENS, Operation.DESCRIBE_TOKENS);
        };
    }
}
