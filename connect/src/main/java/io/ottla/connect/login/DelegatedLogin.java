package io.ottla.connect.login;

import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.clients.RetryPauses;
import io.ottla.parts.worker.ChildJvm;
import io.ottla.parts.worker.PipeMessage;
import io.ottla.parts.worker.Threads;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.security.sasl.SaslException;
import org.apache.kafka.common.security.authenticator.AbstractLogin;
import org.apache.kafka.common.security.authenticator.DefaultLogin;
import org.apache.kafka.common.security.plain.PlainLoginModule;
import org.jspecify.annotations.Nullable;

/** The node's end of a login process. It starts the process at the first challenge, and again after an exit. Thread-safe. */
public final class DelegatedLogin implements AutoCloseable {
    static final String HANDLER = "sasl.client.callback.handler.class";
    static final String OPTION = "login";

    private static final String JAAS = "sasl.jaas.config";
    private static final Pattern BUILT_IN =
            Pattern.compile("(?s)\\s*(|(org\\.apache\\.kafka|com\\.sun\\.security)\\..*)");
    private static final Map<String, DelegatedLogin> OPEN = new ConcurrentHashMap<>();
    private static final List<String> OPTIONS = List.of("-Xmx128m", "-XX:+UseSerialGC");

    private final String id = UUID.randomUUID().toString();
    private final LoginMessage.Start start;
    private final ChildJvm.Command command;
    private final RetryPauses restarts = new RetryPauses(1_000, 60_000);
    private @Nullable ChildJvm child;
    private long nextStartMs = Long.MIN_VALUE;

    /**
     * A login for any number of clients.
     *
     * @param worker the worker's properties, of which a handler may read any
     * @param jvmOptions those of the workers; the process takes their system properties
     */
    public DelegatedLogin(Map<String, String> worker, List<Path> sharedPath, List<String> jvmOptions) {
        start = new LoginMessage.Start(
                Map.copyOf(worker), sharedPath.stream().map(Path::toString).toList());
        List<String> options = Stream.concat(
                        OPTIONS.stream(), jvmOptions.stream().filter(option -> option.startsWith("-D")))
                .toList();
        command = new ChildJvm.Command(
                "Connect's login process",
                LoginMain.class.getName(),
                options,
                Duration.ofSeconds(1),
                ChildJvm.SILENCE_LIMIT);
        OPEN.put(id, this);
    }

    /** Whether these settings name a SASL class that is neither Kafka's nor the JDK's. */
    public static boolean isNeeded(Map<String, String> security) {
        return security.entrySet().stream()
                .filter(entry -> entry.getKey().equals(JAAS) || entry.getKey().matches("sasl\\..*\\.class"))
                .anyMatch(entry -> !BUILT_IN.matcher(entry.getValue()).matches());
    }

    static Optional<DelegatedLogin> find(String id) {
        return Optional.ofNullable(OPEN.get(id));
    }

    /** The settings of a client in this JVM. They name no class of the user's. */
    public Map<String, String> clientSettings() {
        Map<String, String> settings = new HashMap<>(start.settings());
        settings.keySet().removeIf(name -> !name.matches("(security|ssl)\\..*|sasl\\.mechanism"));
        DelegatingClient.register(settings.getOrDefault("sasl.mechanism", ""));
        settings.put(JAAS, PlainLoginModule.class.getName() + " required " + OPTION + "=\"" + id + "\";");
        settings.put("sasl.login.class", DefaultLogin.class.getName());
        settings.put("sasl.login.callback.handler.class", AbstractLogin.DefaultLoginCallbackHandler.class.getName());
        settings.put(HANDLER, DelegatingClient.Handler.class.getName());
        return settings;
    }

    /** Blocks until the process has answered. */
    JsonNode respond(long login, String host, byte[] challenge) throws SaslException {
        ChildJvm running = running();
        PipeMessage.Reply reply = running.pipe()
                .ask(request -> new LoginMessage.Challenge(
                        request, login, host, Base64.getEncoder().encodeToString(challenge)));
        if (reply.status() == 200) {
            return reply.body();
        }
        if (reply.status() == 500) {
            // It has ended or hangs.
            running.stop().join();
        }
        throw new SaslException("the login with the classes of the worker file failed; their jars belong into"
                + " ottla.connect.shared.path: "
                + (running.failedToStart() ? running.exitReason() : reply.body().asText()));
    }

    private synchronized ChildJvm running() throws SaslException {
        if (!OPEN.containsKey(id)) {
            throw new SaslException("the node is stopping");
        }
        // Until the next start is due, the process that has exited gives its reason.
        if (child == null || (child.hasExited() && Threads.nowMs() >= nextStartMs)) {
            nextStartMs = Threads.nowMs()
                    + restarts.afterFailure(child == null || child.failedToStart() ? 0 : child.uptimeMs());
            try {
                child = ChildJvm.start(command, (message, pipe) -> {});
            } catch (IOException e) {
                throw new SaslException("cannot start " + command.name(), e);
            }
            child.setIdle(true);
            child.pipe().send(start);
        }
        return child;
    }

    @Override
    public synchronized void close() {
        OPEN.remove(id);
        if (child != null) {
            var _ = child.stop();
        }
    }
}
