package io.ottla.tier.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class StoreGateTest {
    private final List<String> served = new CopyOnWriteArrayList<>();
    private final Semaphore answers = new Semaphore(0);

    /** Each deletion waits for a permit, and is then throttled. */
    private final StoreGate gate = gateTo((proxy, method, arguments) -> {
        served.add((String) arguments[0]);
        answers.acquire();
        throw new StoreException(StoreException.Kind.THROTTLED, "slow down");
    });

    private Thread waitingRequest(Priority priority) {
        Thread thread = new Thread(() -> catchThrowable(() -> gate.at(priority).delete(priority.name())));
        thread.start();
        await().until(() -> thread.getState() == Thread.State.WAITING);
        return thread;
    }

    @Test
    void aThrottledStoreGetsOneRequestAtATimeByPriority() throws InterruptedException {
        answers.release();
        assertThatThrownBy(() -> gate.at(Priority.UPLOAD).delete("first")).hasMessage("slow down");
        List<Thread> threads = Stream.of(Priority.UPLOAD, Priority.DELETION, Priority.READ_AHEAD, Priority.REBUILD)
                .map(this::waitingRequest)
                .toList();
        assertThat(served).containsExactly("first", "UPLOAD");

        answers.release(threads.size());
        for (Thread thread : threads) {
            thread.join();
        }

        assertThat(served).containsExactly("first", "UPLOAD", "REBUILD", "READ_AHEAD", "DELETION");
    }

    @Test
    void aTimeoutHalvesTheLargeUploadsAndHoldsUpNoOtherRequest() throws Exception {
        Semaphore timeouts = new Semaphore(0);
        StoreGate link = gateTo((proxy, method, arguments) -> {
            served.add((String) arguments[0]);
            if (arguments[0].equals("late")) {
                timeouts.acquire();
                throw StoreException.timeout("silent");
            } else if (arguments[0].equals("piece")) {
                answers.acquire();
            }
            return null;
        });
        List<Thread> threads = Stream.of("late", "piece", "piece", "piece", "piece", "piece")
                .map(key -> waitingUpload(link, key))
                .toList();
        assertThat(served).hasSize(4);

        timeouts.release();
        threads.get(0).join();
        link.at(Priority.UPLOAD).put("manifest", Content.of(new byte[1]));
        answers.release();
        await().until(() -> threads.stream().filter(Thread::isAlive).count() == 4);
        link.close();
        answers.release(threads.size());
        for (Thread thread : threads) {
            thread.join();
        }

        assertThat(served).containsExactly("late", "piece", "piece", "piece", "manifest");
    }

    private static StoreGate gateTo(InvocationHandler store) {
        InvocationHandler closing = (proxy, method, arguments) ->
                method.getName().equals("close") ? null : store.invoke(proxy, method, arguments);
        return new StoreGate(
                () -> (ObjectStore) Proxy.newProxyInstance(
                        StoreGateTest.class.getClassLoader(), new Class<?>[] {ObjectStore.class}, closing),
                () -> Long.MAX_VALUE,
                () -> Long.MAX_VALUE);
    }

    private static Thread waitingUpload(StoreGate gate, String key) {
        Thread thread = new Thread(() ->
                catchThrowable(() -> gate.at(Priority.UPLOAD).put(key, Content.of(new byte[1 << 20]))));
        thread.start();
        await().pollInterval(Duration.ofMillis(5))
                .until(() ->
                        Set.of(Thread.State.WAITING, Thread.State.TIMED_WAITING).contains(thread.getState()));
        return thread;
    }
}
