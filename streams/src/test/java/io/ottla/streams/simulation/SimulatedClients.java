package io.ottla.streams.simulation;

import io.ottla.streams.runtime.group.StreamsGroupConsumers;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.internals.StreamsRebalanceData;
import org.apache.kafka.clients.consumer.internals.StreamsRebalanceListener;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.streams.KafkaClientSupplier;

/** The clients of one process. The process can die before and after each of their calls to a broker. */
record SimulatedClients(SimulatedLog log, Coordinator group, Random random, SimulatedProcess process)
        implements KafkaClientSupplier, StreamsGroupConsumers {
    private static final Set<String> REMOTE = Set.of(
            "poll",
            "committed",
            "commitSync",
            "initTransactions",
            "send",
            "flush",
            "sendOffsetsToTransaction",
            "commitTransaction",
            "createTopics");
    private static final Map<Class<?>, Map<Method, Optional<Method>>> METHODS = new ConcurrentHashMap<>();

    @Override
    public Admin getAdmin(Map<String, Object> settings) {
        return client(Admin.class, new SimulatedAdmin(log));
    }

    @Override
    public Producer<byte[], byte[]> getProducer(Map<String, Object> settings) {
        return client(Producer.class, new SimulatedProducer(log, group, random, settings, process::isAwake));
    }

    @Override
    public Consumer<byte[], byte[]> getConsumer(Map<String, Object> settings) {
        return client(Consumer.class, new SimulatedMember(log, (SimulatedGroup) group, random, settings, process));
    }

    @Override
    public Consumer<byte[], byte[]> getRestoreConsumer(Map<String, Object> settings) {
        return client(Consumer.class, new SimulatedConsumer(log, random));
    }

    @Override
    public Consumer<byte[], byte[]> getGlobalConsumer(Map<String, Object> settings) {
        process.globalReader = new SimulatedConsumer(log, random);
        return client(Consumer.class, process.globalReader);
    }

    @Override
    public Consumer<byte[], byte[]> connect(Map<String, Object> settings, StreamsRebalanceData data) {
        var member = new SimulatedStreamsMember(log, (SimulatedStreamsGroup) group, random, settings, process, data);
        Consumer<byte[], byte[]> consumer = client(Consumer.class, member);
        process.streamsMembers.put(consumer, member);
        return consumer;
    }

    @Override
    public void subscribe(Consumer<byte[], byte[]> consumer, List<String> topics, StreamsRebalanceListener listener) {
        process.streamsMembers.get(consumer).subscribe(listener);
    }

    /** Gives the target the client's interface, of which it has only a few methods. */
    @SuppressWarnings("unchecked") // The type is the erasure of T.
    private <T> T client(Class<? super T> type, Object target) {
        var methods = METHODS.computeIfAbsent(target.getClass(), key -> new ConcurrentHashMap<>());
        return (T) Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> {
            Optional<Method> own = methods.computeIfAbsent(method, key -> find(target, key));
            if (own.isEmpty() && !method.isDefault()) {
                throw new AssertionError("The simulation lacks " + method);
            }
            return own.isEmpty()
                    ? InvocationHandler.invokeDefault(proxy, method, arguments)
                    : call(own.get(), target, arguments);
        });
    }

    private static Optional<Method> find(Object target, Method wanted) {
        return Arrays.stream(target.getClass().getMethods())
                .filter(each -> each.getName().equals(wanted.getName())
                        && Arrays.equals(each.getParameterTypes(), wanted.getParameterTypes()))
                .findAny();
    }

    private Object call(Method method, Object target, Object[] arguments) throws Throwable {
        boolean remote = REMOTE.contains(method.getName());
        if (remote) {
            process.mayDie();
        }
        try {
            Object result = method.invoke(target, arguments);
            if (remote) {
                process.mayDie();
            }
            return result;
        } catch (InvocationTargetException e) {
            throw e.getCause();
        }
    }
}
