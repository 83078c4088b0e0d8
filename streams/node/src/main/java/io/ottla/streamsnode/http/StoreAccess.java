package io.ottla.streamsnode.http;

import akka.http.javadsl.model.HttpResponse;
import akka.stream.javadsl.Flow;
import akka.util.ByteString;
import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.web.endpoint.AclResource;
import io.ottla.web.endpoint.HttpError;
import io.ottla.web.endpoint.Rights;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.apache.kafka.common.acl.AclOperation;

/** Reading a store needs READ on every topic that an instance names for it: its changelog, or else its inputs. */
record StoreAccess(Rights rights, List<AclResource> topics) {
    /** Throws an {@link HttpError} unless the caller may see these answers. */
    static StoreAccess require(Rights rights, List<JsonNode> answers) {
        Set<String> names = new TreeSet<>();
        for (JsonNode answer : answers) {
            if (answer.path("topics").isEmpty() && !answer.path("copies").isEmpty()) {
                throw HttpError.of(503, "The topics of the store are not known yet; retry");
            }
            answer.path("topics").forEach(topic -> names.add(topic.asText()));
        }
        List<AclResource> topics = names.stream().map(AclResource::topic).toList();
        topics.forEach(topic -> rights.require(AclOperation.READ, topic));
        return new StoreAccess(rights, topics);
    }

    void requireStill() {
        topics.forEach(topic -> rights.requireStill(AclOperation.READ, topic));
    }

    /** Ends a change stream when the caller loses a right. */
    HttpResponse whileAllowed(HttpResponse changes) {
        return changes.transformEntityDataBytes(Flow.of(ByteString.class).map(chunk -> {
            requireStill();
            return chunk;
        }));
    }
}
