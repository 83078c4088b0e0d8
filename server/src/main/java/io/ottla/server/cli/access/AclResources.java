package io.ottla.server.cli.access;

import io.ottla.server.cli.command.UsageError;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.Resource;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import picocli.CommandLine.Option;

/** The options that name the resources of ACLs. */
final class AclResources {
    @Option(names = "--topic", paramLabel = "NAME", description = "A topic, or '*' for all. May be repeated.")
    private List<String> topics = List.of();

    @Option(names = "--group", paramLabel = "NAME", description = "A group, or '*'.")
    private List<String> groups = List.of();

    @Option(names = "--transactional-id", paramLabel = "ID", description = "A transactional id, or '*'.")
    private List<String> transactionalIds = List.of();

    @Option(names = "--delegation-token", paramLabel = "ID", description = "A delegation token, or '*'.")
    private List<String> tokens = List.of();

    @Option(names = "--token-owner", paramLabel = "PRINCIPAL", description = "An owner of delegation tokens.")
    private List<String> owners = List.of();

    @Option(names = "--cluster", description = "The cluster.")
    private boolean cluster;

    @Option(names = "--prefixed", description = "The names are prefixes.")
    private boolean prefixed;

    List<ResourcePattern> patterns() {
        List<ResourcePattern> patterns = new ArrayList<>();
        topics.forEach(name -> patterns.add(pattern(ResourceType.TOPIC, name)));
        groups.forEach(name -> patterns.add(pattern(ResourceType.GROUP, name)));
        transactionalIds.forEach(name -> patterns.add(pattern(ResourceType.TRANSACTIONAL_ID, name)));
        tokens.forEach(name -> patterns.add(pattern(ResourceType.DELEGATION_TOKEN, name)));
        owners.forEach(name -> patterns.add(pattern(ResourceType.USER, name)));
        if (prefixed && patterns.isEmpty()) {
            throw new UsageError("--prefixed needs a name, such as --topic orders-");
        }
        if (cluster) {
            patterns.add(new ResourcePattern(ResourceType.CLUSTER, Resource.CLUSTER_NAME, PatternType.LITERAL));
        }
        return patterns;
    }

    private ResourcePattern pattern(ResourceType type, String name) {
        if (name.isEmpty()) {
            throw new UsageError("a resource name is empty: use '*' for all");
        }
        return new ResourcePattern(type, name, prefixed ? PatternType.PREFIXED : PatternType.LITERAL);
    }
}
