package io.ottla.server.cli.apply.cluster;

import static io.ottla.clients.KafkaResults.result;

import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.serdes.registry.RegistryConnection;
import io.ottla.serdes.registry.RegistryException;
import io.ottla.server.cli.command.CommandFailure;
import io.ottla.server.cli.options.ClientSecurity;
import io.ottla.server.cli.options.ClusterOptions;
import io.ottla.server.cli.options.JsonService;
import io.ottla.server.cli.options.RegistryAddress;
import io.ottla.server.cli.output.JsonOutput;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeClusterOptions;
import org.apache.kafka.common.acl.AccessControlEntryFilter;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.ClusterAuthorizationException;
import org.apache.kafka.common.errors.SecurityDisabledException;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePatternFilter;
import org.apache.kafka.common.resource.ResourceType;
import org.jspecify.annotations.Nullable;

/**
 * The cluster that is read or changed.
 *
 * @param address of the registry and the HTTP port, which are asked only if items of theirs are concerned
 */
public record Target(ClusterOptions options, RegistryAddress address, Admin admin) {
    private static final int NOT_FOUND = 404;
    private static final int FORBIDDEN = 403;

    JsonNode registry(Function<RegistryConnection, JsonNode> request) {
        return address.send(options, request);
    }

    /** Empty if the registry has no such subject or configuration. */
    Optional<JsonNode> find(String path) {
        try {
            return Optional.of(registry(open -> open.get(path)));
        } catch (CommandFailure failure) {
            if (code(failure) / 100 == NOT_FOUND) {
                return Optional.empty();
            }
            throw failure;
        }
    }

    JsonNode http(String api, String method, String path, @Nullable Object body) {
        JsonService service = address.port(options, api);
        return service.json(service.send(method, path, body == null ? "" : JsonOutput.text(body)));
    }

    /** Empty if the caller lacks a right for this question. */
    static <T> Optional<T> unlessDenied(Supplier<T> question) {
        try {
            return Optional.of(question.get());
        } catch (CommandFailure failure) {
            if (isDenial(failure)) {
                return Optional.empty();
            }
            throw failure;
        }
    }

    static boolean isDenial(RuntimeException failure) {
        return failure instanceof AuthorizationException
                || code(failure) == FORBIDDEN
                || code(failure) / 100 == FORBIDDEN;
    }

    private static int code(RuntimeException failure) {
        return failure.getCause() instanceof RegistryException refusal ? refusal.errorCode() : 0;
    }

    Map<String, String> clientSettings() {
        Map<String, String> settings = new HashMap<>();
        options.clientSettings(Map.of()).forEach((name, value) -> settings.put(name, value.toString()));
        return settings;
    }

    boolean isCaller(String user) {
        Map<String, String> settings = clientSettings();
        return ClientSecurity.usesSasl(settings)
                && ClientSecurity.user(settings).equals(Optional.of(user));
    }

    /** Refuses a caller who may not change users and ACLs. Those requests have no dry run. */
    void requireAlter() {
        Set<AclOperation> rights =
                result(admin.describeCluster(new DescribeClusterOptions().includeAuthorizedOperations(true))
                        .authorizedOperations());
        if (rights != null && !rights.contains(AclOperation.ALTER)) {
            throw new ClusterAuthorizationException("it needs ALTER on the cluster");
        }
    }

    /** How many brokers run. */
    public int brokers() {
        return result(admin.describeCluster().nodes()).size();
    }

    /** Whether the brokers have an authorizer. */
    public boolean hasAcls() {
        try {
            result(admin.describeAcls(new AclBindingFilter(
                            new ResourcePatternFilter(ResourceType.CLUSTER, null, PatternType.ANY),
                            AccessControlEntryFilter.ANY))
                    .values());
            return true;
        } catch (SecurityDisabledException off) {
            return false;
        }
    }
}
