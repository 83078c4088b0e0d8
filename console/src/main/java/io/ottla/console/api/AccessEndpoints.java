package io.ottla.console.api;

import static io.ottla.clients.KafkaResults.result;

import io.ottla.admin.access.AclRules;
import io.ottla.admin.access.Quotas;
import io.ottla.admin.access.TopicReaders;
import io.ottla.admin.access.Users;
import io.ottla.web.endpoint.AclResource;
import io.ottla.web.endpoint.Call;
import io.ottla.web.endpoint.Endpoint;
import io.ottla.web.endpoint.HttpError;
import io.ottla.web.endpoint.Right;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.Resource;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;

/** Users, ACLs and quotas. The pages list and delete ACLs through the REST proxy. */
record AccessEndpoints(Backend backend) {
    private static final Set<ResourceType> RESOURCES =
            EnumSet.complementOf(EnumSet.of(ResourceType.UNKNOWN, ResourceType.ANY));
    private static final Set<AclOperation> OPERATIONS =
            EnumSet.complementOf(EnumSet.of(AclOperation.UNKNOWN, AclOperation.ANY));

    record Listed<T>(List<T> data) {}

    record QuotaList(List<Quotas.Quota> data, boolean editable) {}

    List<Endpoint> all() {
        return List.of(
                backend.get(
                                "/users",
                                "List the SCRAM users",
                                call -> new Listed<>(backend.withAdmin(call, admin -> new Users(admin).list())))
                        .answering("ConsoleUsers"),
                ChangeRequest.post(backend, "/users", "Add a user", AccessEndpoints::addUser)
                        .taking("ConsoleUserChange"),
                ChangeRequest.post(
                                backend, "/users/password", "Change a user's password", AccessEndpoints::changePassword)
                        .taking("ConsoleUserChange"),
                ChangeRequest.post(backend, "/users/delete", "Delete a user", AccessEndpoints::deleteUser)
                        .taking("ConsoleUserChange"),
                ChangeRequest.post(backend, "/acls", "Add the ACLs of an operation or a role", AccessEndpoints::addAcls)
                        .taking("ConsoleAclWish"),
                backend.get("/readers", "Show who may read a topic", this::readers)
                        .asking("topic")
                        .answering("ConsoleReaders"),
                backend.get("/quotas", "List the quotas", this::quotas)
                        .answering("ConsoleQuotas")
                        .needs(Right.to(AclOperation.DESCRIBE_CONFIGS, call -> AclResource.CLUSTER)),
                ChangeRequest.post(
                                backend, "/quotas", "Set a quota, or delete it with null", AccessEndpoints::changeQuota)
                        .taking("ConsoleQuotaChange")
                        .needs(Right.to(AclOperation.ALTER_CONFIGS, call -> AclResource.CLUSTER)));
    }

    private static Object addUser(Admin admin, ChangeRequest request) {
        String name = request.text("name");
        Users.checkName(name);
        Users users = new Users(admin);
        if (!users.credentials(name).isEmpty()) {
            throw HttpError.of(409, "The user " + name + " exists already");
        }
        users.store(name, request.text("password"), Users.BOTH_MECHANISMS);
        return ChangeRequest.DONE;
    }

    private static Object changePassword(Admin admin, ChangeRequest request) {
        Users users = new Users(admin);
        users.store(request.text("name"), request.text("password"), credentials(users, request.text("name")));
        return ChangeRequest.DONE;
    }

    private static Object deleteUser(Admin admin, ChangeRequest request) {
        Users users = new Users(admin);
        users.delete(request.text("name"), credentials(users, request.text("name")));
        return ChangeRequest.DONE;
    }

    private static List<ScramCredentialInfo> credentials(Users users, String name) {
        List<ScramCredentialInfo> found = users.credentials(name);
        if (found.isEmpty()) {
            throw HttpError.of(404, "The user " + name + " does not exist");
        }
        return found;
    }

    private static Object addAcls(Admin admin, ChangeRequest request) {
        ResourceType type = request.choice("resource_type", RESOURCES);
        ResourcePattern pattern = type == ResourceType.CLUSTER
                ? new ResourcePattern(type, Resource.CLUSTER_NAME, PatternType.LITERAL)
                : new ResourcePattern(
                        type,
                        request.text("name"),
                        request.flag("prefixed") ? PatternType.PREFIXED : PatternType.LITERAL);
        AclRules.requireEffective(pattern);
        String principal = AclRules.principal(request.text("user"));
        AclRules.requireEffective(principal);
        String host = AclRules.host(request.has("host") ? request.text("host") : null);
        AclPermissionType permission = request.flag("deny") ? AclPermissionType.DENY : AclPermissionType.ALLOW;
        result(admin.createAcls(operations(request, type).stream()
                        .map(operation ->
                                new AclBinding(pattern, new AccessControlEntry(principal, host, operation, permission)))
                        .toList())
                .all());
        return ChangeRequest.DONE;
    }

    private static Set<AclOperation> operations(ChangeRequest request, ResourceType type) {
        String wanted = request.text("operation");
        Set<AclOperation> operations = switch (wanted) {
            case "PRODUCER" -> AclRules.ofProducer(type);
            case "CONSUMER" -> AclRules.ofConsumer(type);
            default -> Set.of(request.choice("operation", OPERATIONS));
        };
        if (operations.size() > 1 && request.flag("deny")) {
            // The other role needs DESCRIBE too.
            operations = EnumSet.copyOf(operations);
            operations.remove(AclOperation.DESCRIBE);
        }
        if (operations.isEmpty()) {
            throw HttpError.of(400, "The role " + wanted + " needs no right on a " + type + "; choose an operation");
        }
        return operations;
    }

    private Listed<TopicReaders.Reader> readers(Call call) {
        String topic = Parameters.required(call, "topic");
        return new Listed<>(backend.withAdmin(call, admin -> TopicReaders.of(admin, topic)));
    }

    private QuotaList quotas(Call call) {
        return new QuotaList(
                backend.withAdmin(call, admin -> new Quotas(admin).list()),
                call.rights().may(AclOperation.ALTER_CONFIGS, AclResource.CLUSTER));
    }

    private static Object changeQuota(Admin admin, ChangeRequest request) {
        ChangeRequest given = request.object("entity");
        Map<String, String> entity = new HashMap<>();
        given.json()
                .fieldNames()
                .forEachRemaining(type -> entity.put(type, given.has(type) ? given.anyText(type) : null));
        String quota = request.text("quota");
        Double value = request.has("value") ? Double.valueOf(Quotas.value(quota, request.text("value"))) : null;
        new Quotas(admin).alter(new ClientQuotaEntity(entity), List.of(new ClientQuotaAlteration.Op(quota, value)));
        return ChangeRequest.DONE;
    }
}
