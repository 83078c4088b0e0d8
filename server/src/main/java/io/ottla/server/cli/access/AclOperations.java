package io.ottla.server.cli.access;

import io.ottla.admin.access.AclRules;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.resource.ResourceType;
import picocli.CommandLine.Option;

/** The options that name the operations of ACLs, directly or by a role. */
final class AclOperations {
    @Option(
            names = "--operation",
            paramLabel = "NAME",
            split = ",",
            description = "Such as read, write, create, delete, alter, describe, alter-configs or all.")
    private List<String> names = List.of();

    @Option(names = "--producer", description = "Write, describe and create topics; use transactional ids.")
    private boolean producer;

    @Option(names = "--consumer", description = "Read and describe topics; read groups.")
    private boolean consumer;

    boolean isEmpty() {
        return names.isEmpty() && !producer && !consumer;
    }

    /** The operations that the options mean for a type of resource. */
    Set<AclOperation> on(ResourceType type) {
        Set<AclOperation> operations = EnumSet.noneOf(AclOperation.class);
        names.forEach(name -> operations.add(AclRules.operation("--operation", name)));
        if (producer) {
            operations.addAll(AclRules.ofProducer(type));
        }
        if (consumer) {
            operations.addAll(AclRules.ofConsumer(type));
        }
        return operations;
    }
}
