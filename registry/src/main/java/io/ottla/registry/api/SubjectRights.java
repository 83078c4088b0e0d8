package io.ottla.registry.api;

import akka.http.javadsl.model.HttpMethods;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.ottla.registry.state.Mode;
import io.ottla.registry.state.RegistryImage;
import io.ottla.registry.state.SchemaVersion;
import io.ottla.registry.state.SubjectName;
import io.ottla.web.endpoint.AclResource;
import io.ottla.web.endpoint.Call;
import io.ottla.web.endpoint.Endpoint;
import io.ottla.web.endpoint.Right;
import io.ottla.web.endpoint.Rights;
import java.util.Optional;
import org.apache.kafka.common.acl.AclOperation;

/** The rights that the registry requires. Subjects have ACLs; global settings and contexts belong to the cluster. */
public final class SubjectRights {
    private SubjectRights() {}

    /** The resource that protects a subject or a wider scope. */
    public static AclResource resource(SubjectName scope) {
        return scope.name().isEmpty() ? AclResource.CLUSTER : AclResource.subject(scope.qualified());
    }

    /** Requires READ or WRITE on any subject that has this schema, because subjects share ids. */
    public static void requireSchema(Rights rights, RegistryImage image, SchemaVersion schema) {
        if (!mayUse(rights, schema.subject())
                && image.uses(schema.subject().context(), schema.id())
                        .noneMatch(use -> mayUse(rights, use.subject()))) {
            rights.require(AclOperation.READ, resource(schema.subject()), "a subject of schema " + schema.id());
        }
    }

    /** Whether the caller may see a subject's schemas. Serializers look them up, so WRITE suffices. */
    static boolean mayUse(Rights rights, SubjectName subject) {
        return rights.may(AclOperation.READ, resource(subject)) || rights.may(AclOperation.WRITE, resource(subject));
    }

    static boolean mayList(Call call, SubjectName subject) {
        return call.rights().may(AclOperation.DESCRIBE, resource(subject));
    }

    /** The endpoint with its right. An unknown path keeps the default right on the cluster. */
    static Endpoint guarded(Endpoint endpoint) {
        String path = endpoint.path().text();
        boolean reads = endpoint.method().equals(HttpMethods.GET);
        if (path.matches("/(config|mode)(/.*)?")) {
            return endpoint.needs(onScope(reads ? AclOperation.DESCRIBE_CONFIGS : AclOperation.ALTER_CONFIGS));
        }
        if (path.matches("(/compatibility)?/subjects/.*")) {
            if (endpoint.method().equals(HttpMethods.DELETE)) {
                return endpoint.needs(onScope(AclOperation.DELETE));
            }
            boolean registers = !reads && path.startsWith("/subjects/{subject}/");
            return endpoint.needs(
                    registers ? onScope(AclOperation.WRITE) : call -> requireUse(call, Paths.subject(call)));
        }
        // These handlers filter their results, or reveal nothing about subjects.
        return reads && path.matches("/|/subjects|/contexts|/(schemas|associations|v1/metadata).*")
                ? endpoint.needs(Right.NONE)
                : endpoint;
    }

    private static Right onScope(AclOperation operation) {
        return Right.to(operation, call -> resource(Paths.scope(call)));
    }

    /** A resolved schema reveals its references. They are resolved in the context of the subject that stores it. */
    static void requireReferences(Call call, SubjectName target, ObjectNode body) {
        body.path("references")
                .forEach(reference -> requireUse(
                        call,
                        SubjectName.within(
                                target.context(), reference.path("subject").asText())));
    }

    /** A compatibility test quotes the schemas of an alias's target and of references, so it needs rights on them. */
    static void requireComparable(Call call, RegistryImage image, ObjectNode body) {
        if (call.rights().authority().enforcesAcls()) {
            SubjectName target = image.aliased(Paths.subject(call));
            requireUse(call, target);
            requireReferences(call, target, body);
        }
    }

    /**
     * The error of a lookup can quote references. Only the asked subject's error is returned, and a subject without
     * versions resolves none. A match in another context is checked by {@link #requireSchema}.
     */
    static void requireLookup(Call call, RegistryImage image, ObjectNode body) {
        if (!image.versions(image.aliased(Paths.subject(call))).isEmpty()) {
            requireComparable(call, image, body);
        }
    }

    /** Returns the body of a mode change if the caller may make it. An import chooses ids, which all subjects share. */
    static ObjectNode withPermittedMode(Call call, ObjectNode body) {
        if (Mode.named(body.path("mode").asText()).equals(Optional.of(Mode.IMPORT))) {
            call.rights().require(AclOperation.ALTER_CONFIGS, AclResource.CLUSTER);
        }
        return body;
    }

    private static void requireUse(Call call, SubjectName name) {
        AclResource subject = resource(name);
        call.rights()
                .require(
                        call.rights().may(AclOperation.WRITE, subject) ? AclOperation.WRITE : AclOperation.READ,
                        subject);
    }
}
