package io.ottla.protocol.net;

import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.apache.kafka.common.message.ConsumerGroupDescribeRequestData;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.message.DescribeGroupsRequestData;
import org.apache.kafka.common.message.DescribeProducersRequestData;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsRequestData;
import org.apache.kafka.common.message.DescribeTransactionsRequestData;
import org.apache.kafka.common.message.OffsetFetchRequestData;
import org.apache.kafka.common.message.ShareGroupDescribeRequestData;
import org.apache.kafka.common.message.StreamsGroupDescribeRequestData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a small request from getting a large answer by naming one thing many times (safety rule X1). Kafka answers each mention, so the
 * first few repeats of a request stay. For one request.
 */
final class RepeatedNames {
    static final int KEPT_REPEATS = 8;

    private int repeats;

    private RepeatedNames() {}

    /** Removes the further repeats from a request that describes something. */
    static void drop(ApiMessage request) {
        new RepeatedNames().dropIn(request);
    }

    private void dropIn(ApiMessage request) {
        if (request instanceof OffsetFetchRequestData fetch) {
            drop(fetch.topics(), topic -> topic.name()).forEach(topic -> drop(topic.partitionIndexes()));
            for (var group : drop(fetch.groups(), one -> one.groupId())) {
                drop(group.topics(), topic -> topic.name() + topic.topicId())
                        .forEach(topic -> drop(topic.partitionIndexes()));
            }
        } else if (request instanceof DescribeShareGroupOffsetsRequestData describe) {
            for (var group : drop(describe.groups(), one -> one.groupId())) {
                drop(group.topics(), topic -> topic.topicName()).forEach(topic -> drop(topic.partitions()));
            }
        } else if (request instanceof DescribeProducersRequestData describe) {
            drop(describe.topics(), topic -> topic.name()).forEach(topic -> drop(topic.partitionIndexes()));
        } else if (request instanceof DescribeConfigsRequestData describe) {
            drop(describe.resources(), resource -> resource.resourceType() + " " + resource.resourceName());
        } else if (request instanceof DescribeGroupsRequestData describe) {
            drop(describe.groups());
        } else if (request instanceof ConsumerGroupDescribeRequestData describe) {
            drop(describe.groupIds());
        } else if (request instanceof ShareGroupDescribeRequestData describe) {
            drop(describe.groupIds());
        } else if (request instanceof StreamsGroupDescribeRequestData describe) {
            drop(describe.groupIds());
        } else if (request instanceof DescribeTransactionsRequestData describe) {
            drop(describe.transactionalIds());
        }
    }

    private <T> void drop(List<T> names) {
        drop(names, name -> name);
    }

    /** Returns what is left. */
    private <T> Collection<T> drop(@Nullable Collection<T> all, Function<T, ?> name) {
        if (all == null) {
            return List.of();
        }
        if (all.size() > 1) {
            Set<Object> seen = new HashSet<>();
            all.removeIf(one -> !seen.add(name.apply(one)) && ++repeats > KEPT_REPEATS);
        }
        return all;
    }
}
