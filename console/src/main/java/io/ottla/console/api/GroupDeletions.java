package io.ottla.console.api;

import io.ottla.web.endpoint.AclResource;
import io.ottla.web.endpoint.Call;
import io.ottla.web.endpoint.Endpoint;
import io.ottla.web.endpoint.HttpError;
import io.ottla.web.endpoint.Right;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.errors.GroupNotEmptyException;
import org.apache.kafka.common.errors.GroupSubscribedToTopicException;

/** Deletes a group, or its offsets in one topic. */
record GroupDeletions(Backend backend) {
    List<Endpoint> all() {
        Right delete = Parameters.onGroup(AclOperation.DELETE);
        return List.of(
                Endpoint.delete("/group", "Delete a group", backend.withBody((call, body) -> group(call)))
                        .asking("group")
                        .needs(delete),
                Endpoint.delete(
                                "/group/offsets",
                                "Delete a group's offsets in one topic",
                                backend.withBody((call, body) -> offsets(call)))
                        .asking("group", "topic")
                        .needs(delete));
    }

    private Object group(Call call) {
        String group = Parameters.group(call);
        try {
            backend.ask(
                    call, admin -> admin.deleteConsumerGroups(List.of(group)).all());
        } catch (GroupIdNotFoundException e) {
            throw HttpError.of(404, "Group " + group + " does not exist");
        } catch (GroupNotEmptyException e) {
            throw HttpError.of(409, "The group has members. Stop its consumers, then try again.");
        }
        return Map.of();
    }

    private Object offsets(Call call) {
        String topic = Parameters.required(call, "topic");
        call.rights().require(AclOperation.READ, AclResource.topic(topic));
        GroupReader group = new GroupReader(backend, call);
        Set<TopicPartition> partitions = group.committed().keySet().stream()
                .filter(partition -> partition.topic().equals(topic))
                .collect(Collectors.toSet());
        if (partitions.isEmpty()) {
            throw HttpError.of(404, "Group " + group.name() + " has no offsets in " + topic);
        }
        try {
            group.change(Map.of(), partitions);
        } catch (GroupSubscribedToTopicException | GroupNotEmptyException e) {
            throw HttpError.of(409, "Members of the group read " + topic + ". Stop them, then try again.");
        }
        return Map.of();
    }
}
