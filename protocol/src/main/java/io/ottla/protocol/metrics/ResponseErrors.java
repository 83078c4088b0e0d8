package io.ottla.protocol.metrics;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.protocol.Message;
import org.jspecify.annotations.Nullable;

/**
 * Finds the error codes at every level of a response. Kafka's generated message classes share no interface for them, so their accessors
 * are looked up by name, once for each class. Fetch responses are read directly, without allocation.
 */
final class ResponseErrors {
    private static final Set<String> CODE_ACCESSORS = Set.of("errorCode", "partitionErrorCode");

    /** Bounded by the number of message classes. */
    private static final ConcurrentMap<Class<?>, List<Method>> ACCESSORS = new ConcurrentHashMap<>();

    private ResponseErrors() {}

    /** Returns whether any code is an error. */
    static boolean count(Message message, ErrorCounts counts) {
        if (message instanceof FetchResponseData fetch) {
            return countFetch(fetch, counts);
        }
        boolean any = false;
        for (Method accessor : ACCESSORS.computeIfAbsent(message.getClass(), ResponseErrors::accessors)) {
            Object value = read(accessor, message);
            if (value instanceof Short code) {
                any |= counts.add(code);
            } else if (value instanceof Collection<?> elements) {
                for (Object element : elements) {
                    any |= element instanceof Message nested && count(nested, counts);
                }
            }
        }
        return any;
    }

    private static boolean countFetch(FetchResponseData fetch, ErrorCounts counts) {
        boolean any = counts.add(fetch.errorCode());
        for (int topic = 0; topic < fetch.responses().size(); topic++) {
            List<FetchResponseData.PartitionData> partitions =
                    fetch.responses().get(topic).partitions();
            for (int partition = 0; partition < partitions.size(); partition++) {
                any |= counts.add(partitions.get(partition).errorCode());
            }
        }
        return any;
    }

    private static List<Method> accessors(Class<?> type) {
        return Arrays.stream(type.getMethods())
                .filter(method -> Modifier.isPublic(method.getDeclaringClass().getModifiers()))
                .filter(method -> method.getParameterCount() == 0)
                .filter(method -> CODE_ACCESSORS.contains(method.getName()) || returnsElements(method))
                .toList();
    }

    /** The accessor of unknown tagged fields is skipped: it modifies the message. */
    private static boolean returnsElements(Method method) {
        return Collection.class.isAssignableFrom(method.getReturnType())
                && !method.getName().equals("unknownTaggedFields");
    }

    private static @Nullable Object read(Method accessor, Message message) {
        try {
            return accessor.invoke(message);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot call " + accessor, e);
        }
    }
}
