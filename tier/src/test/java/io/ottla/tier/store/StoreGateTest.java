package io.ottla.tier.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import java.lang.reflect.Proxy;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class StoreGateTest {
    private final List<String> served = new CopyOnWriteArrayList<>();
    private final Semaphore answers = new Semaphore(0);

    /** Each deletion waits for a permit, and is then throttled. */
    private final ObjectStore slow = (ObjectStore) Proxy.newProxyInstance(
            getClass().getClassLoader(), new Class<?>[] {ObjectStore.class}, (proxy, method, arguments) -> {
                served.add((String) arguments[0]);
                answers.acquire();
                throw new StoreException(StoreException.Kind.THROTTLED, "slow down");
            });

    private final StoreGate gate = new StoreGate(() -> slow, () -> Long.MAX_VALUE, () -> Long.MAX_VALUE);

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
}
