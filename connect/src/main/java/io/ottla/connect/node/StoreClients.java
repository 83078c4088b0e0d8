package io.ottla.connect.node;

import io.ottla.clients.ClusterClients;
import io.ottla.clients.RetryPauses;
import io.ottla.connect.definition.Secrets;
import io.ottla.connect.login.DelegatedLogin;
import io.ottla.parts.worker.Threads;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.apache.kafka.connect.errors.ConnectException;
import org.jspecify.annotations.Nullable;

/**
 * Opens the node's clients for Connect's internal topics. No user's class runs in the node: a worker process resolves the
 * references to config providers that are plugins, and a login process runs foreign SASL classes. Thread-safe.
 */
final class StoreClients implements AutoCloseable {
    private final ConnectSettings settings;
    private final UnaryOperator<Map<String, String>> resolveInWorker;
    private final RetryPauses retries = new RetryPauses(2_000, 30_000);
    private @Nullable Map<String, String> resolved;
    private @Nullable RuntimeException failure;
    private long nextAttemptMs;
    private volatile Optional<DelegatedLogin> login = Optional.empty();

    StoreClients(ConnectSettings settings, UnaryOperator<Map<String, String>> resolveInWorker) {
        this.settings = settings;
        this.resolveInWorker = resolveInWorker;
    }

    /** New clients, which the caller closes. Blocks, and throws with the reason if a reference cannot be resolved. */
    synchronized ClusterClients open() {
        Map<String, String> worker = resolved;
        if (worker == null) {
            worker = resolveWhenDue();
            resolved = worker;
            login = settings.delegatedLogin(worker);
        }
        return settings.clients(worker, login);
    }

    /** Each attempt may start a process, so a failure stands for a while. */
    private Map<String, String> resolveWhenDue() {
        if (failure != null && Threads.nowMs() < nextAttemptMs) {
            throw failure;
        }
        try {
            return resolve();
        } catch (RuntimeException e) {
            failure = e;
            nextAttemptMs = Threads.nowMs() + retries.nextMs();
            throw e;
        }
    }

    private Map<String, String> resolve() {
        Map<String, String> worker = new HashMap<>(settings.workerProperties());
        settings.connectionProperties()
                .forEach((name, value) -> Secrets.referenceToProvider(value, worker)
                        .ifPresent(reference -> worker.put(name, resolve(name, value, reference))));
        return worker;
    }

    private String resolve(String name, String value, String reference) {
        String plain;
        try {
            plain = resolveInWorker.apply(Map.of(name, value)).getOrDefault(name, value);
        } catch (RuntimeException e) {
            throw new ConnectException(
                    "cannot resolve " + reference + " in " + name + " of the worker file: " + e.getMessage(), e);
        }
        Secrets.referenceToProvider(plain, settings.workerProperties()).ifPresent(left -> {
            throw new ConnectException("the config provider has no value for " + left + " in " + name
                    + " of the worker file; add the value, or correct the reference");
        });
        return plain;
    }

    @Override
    public void close() {
        login.ifPresent(DelegatedLogin::close);
    }
}
