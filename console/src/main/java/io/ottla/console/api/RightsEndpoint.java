package io.ottla.console.api;

import io.ottla.web.endpoint.AclResource;
import io.ottla.web.endpoint.Call;
import io.ottla.web.endpoint.Endpoint;
import io.ottla.web.endpoint.HttpError;
import io.ottla.web.endpoint.Right;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.acl.AclOperation;

/** Tells callers which changes they may make, so that pages offer only those. It does not reveal what exists. */
record RightsEndpoint(Backend backend) {
    private static final List<AclOperation> CHANGES =
            List.of(AclOperation.ALTER, AclOperation.DELETE, AclOperation.WRITE, AclOperation.ALTER_CONFIGS);

    record Allowed(List<String> operations) {}

    Endpoint endpoint() {
        return backend.getLocal("/rights", "List the changes that the caller may make", RightsEndpoint::allowed)
                .asking("group", "subject")
                .answering("ConsoleRights")
                .needs(Right.NONE);
    }

    private static Allowed allowed(Call call) {
        Optional<AclResource> group = call.query("group").map(AclResource::group);
        Optional<AclResource> subject = call.query("subject").map(AclResource::subject);
        if (group.isPresent() && subject.isPresent()) {
            throw HttpError.of(400, "Name either a group or a subject, or neither for the cluster");
        }
        AclResource resource = group.or(() -> subject).orElse(AclResource.CLUSTER);
        return new Allowed(CHANGES.stream()
                .filter(operation -> call.rights().may(operation, resource))
                .map(AclOperation::name)
                .toList());
    }
}
