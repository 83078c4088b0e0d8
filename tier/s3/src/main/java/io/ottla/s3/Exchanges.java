package io.ottla.s3;

import io.ottla.tier.store.StoreException;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.http.ExecutableHttpRequest;
import software.amazon.awssdk.http.HttpExecuteRequest;
import software.amazon.awssdk.http.HttpExecuteResponse;
import software.amazon.awssdk.http.HttpStatusCode;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.http.SdkHttpResponse;

/**
 * The HTTP client as the SDK sees it. It ends a request that has moved no bytes for too long, by closing the connection.
 *
 * <p>The SDK's own {@code apiCallTimeout} also interrupts the calling thread. That would close the file channel which the caller is
 * reading or writing, for all of its users.
 */
final class Exchanges implements SdkHttpClient {
    private final SdkHttpClient http;
    private final Duration timeout;
    private final Map<Thread, Exchange> open = new ConcurrentHashMap<>();
    private final ScheduledThreadPoolExecutor deadlines = new ScheduledThreadPoolExecutor(1, task -> {
        Thread thread = new Thread(task, "ottla-s3-deadlines");
        thread.setDaemon(true);
        return thread;
    });

    Exchanges(SdkHttpClient http, Duration timeout) {
        this.http = http;
        this.timeout = timeout;
        deadlines.setRemoveOnCancelPolicy(true);
    }

    /** Covers the next request of this thread, with the body of its answer. */
    Exchange begin(Failures failures) {
        Exchange exchange = new Exchange(failures);
        open.put(Thread.currentThread(), exchange);
        return exchange;
    }

    @Override
    public ExecutableHttpRequest prepareRequest(HttpExecuteRequest request) {
        Exchange exchange = Objects.requireNonNull(open.get(Thread.currentThread()));
        exchange.request = http.prepareRequest(request);
        return exchange;
    }

    @Override
    public String clientName() {
        return http.clientName();
    }

    @Override
    public void close() {
        deadlines.shutdownNow();
        open.values().forEach(Exchange::abort);
        http.close();
    }

    /** A call of the SDK, or a read of a body. */
    interface Step<T> {
        T run() throws IOException;
    }

    /** One request and its answer. */
    final class Exchange implements ExecutableHttpRequest, AutoCloseable {
        private final Failures failures;
        private volatile @Nullable ExecutableHttpRequest request;
        private volatile boolean late;
        private volatile long movedNanos;
        private @Nullable Future<?> deadline;
        private boolean ended;
        private @Nullable SdkHttpResponse answer;

        private Exchange(Failures failures) {
            this.failures = failures;
        }

        /** Explains whatever the step throws. */
        <T> T run(Step<T> step) throws StoreException {
            try {
                T result = step.run();
                moved();
                return result;
            } catch (IOException | RuntimeException failure) {
                throw deadlines.isShutdown()
                        ? failures.because(StoreException.Kind.UNAVAILABLE, "the store is closed")
                        : failures.of(this, failure);
            }
        }

        @Override
        public HttpExecuteResponse call() throws IOException {
            moved();
            watch();
            HttpExecuteResponse response = Objects.requireNonNull(request).call();
            answer = response.httpResponse();
            if (isWebPage(answer)) {
                abort();
                throw new IOException("the answer is a web page");
            }
            return response;
        }

        /** Bytes of a body have been sent or received, so the time begins anew. */
        void moved() {
            movedNanos = System.nanoTime();
        }

        private synchronized void watch() {
            if (ended) {
                return;
            }
            long leftNanos = movedNanos + timeout.toNanos() - System.nanoTime();
            if (leftNanos > 0) {
                deadline = deadlines.schedule(this::watch, leftNanos, TimeUnit.NANOSECONDS);
            } else {
                late = true;
                abort();
            }
        }

        @Override
        public void abort() {
            ExecutableHttpRequest sent = request;
            if (sent != null) {
                sent.abort();
            }
        }

        boolean wasSent() {
            return request != null;
        }

        boolean isLate() {
            return late;
        }

        /** The status and the headers, if they have arrived. */
        @Nullable
        SdkHttpResponse answer() {
            return answer;
        }

        @Override
        public synchronized void close() {
            open.remove(Thread.currentThread(), this);
            ended = true;
            if (deadline != null) {
                deadline.cancel(false);
            }
        }
    }

    /** Some S3 servers label an answer without a body as HTML. */
    static boolean isWebPage(SdkHttpResponse answer) {
        return answer.firstMatchingHeader("Content-Type").orElse("").startsWith("text/html")
                && answer.statusCode() != HttpStatusCode.NO_CONTENT
                && !answer.firstMatchingHeader("Content-Length").orElse("").equals("0");
    }
}
