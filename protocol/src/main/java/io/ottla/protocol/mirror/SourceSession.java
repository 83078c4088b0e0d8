package io.ottla.protocol.mirror;

import io.ottla.actors.metadata.MirroredPartition.Trouble;
import io.ottla.actors.partition.state.mirror.SourceAnswer.Problem;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.jspecify.annotations.Nullable;

/** One connection to a source broker. Before any work it negotiates versions and checks the cluster id (safety rule L7). */
final class SourceSession {
    /** From the versions of Kafka 2.1 to the newest whose meaning this code knows. */
    private static final List<Versions> NEEDED = List.of(
            new Versions(ApiKeys.FETCH, 10, 13),
            new Versions(ApiKeys.METADATA, 7, 12),
            new Versions(ApiKeys.LIST_OFFSETS, 4, 7),
            new Versions(ApiKeys.OFFSET_FOR_LEADER_EPOCH, 2, 4));

    /** Records are copied without it. */
    private static final Versions SETTINGS = new Versions(ApiKeys.DESCRIBE_CONFIGS, 1, 4);

    private final SourceContext context;
    private final InetSocketAddress address;
    private final Consumer<Problem> failed;
    private final Map<ApiKeys, Short> versions = new EnumMap<>(ApiKeys.class);
    private SourceNetwork.@Nullable Connection connection;
    private boolean busy;
    private boolean closed;

    private record Versions(ApiKeys api, int oldest, int newest) {}

    /** {@code failed} is called at most once, and the session is closed by then. */
    SourceSession(SourceContext context, InetSocketAddress address, Consumer<Problem> failed) {
        this.context = context;
        this.address = address;
        this.failed = failed;
    }

    /** Whether a request can be sent now. The first call starts to connect. */
    boolean prepare() {
        if (connection == null && !closed) {
            send(new ApiVersionsRequestData(), response -> negotiate((ApiVersionsResponseData) response.body()));
        }
        return !busy && !closed;
    }

    boolean offers(ApiKeys api) {
        return versions.containsKey(api);
    }

    short version(ApiKeys api) {
        return versions.getOrDefault(api, (short) 0);
    }

    void send(ApiMessage request, Consumer<SourceNetwork.Response> handler) {
        send(request, version(ApiKeys.forId(request.apiKey())), handler);
    }

    /** A handler that throws fails this session only (safety rule L15). */
    void send(ApiMessage request, short version, Consumer<SourceNetwork.Response> handler) {
        busy = true;
        try {
            if (connection == null) {
                connection =
                        context.network().connect(address, context.settings().timeoutMs());
            }
            connection
                    .call(request, version)
                    .whenComplete((response, failure) -> context.owner().execute(() -> {
                        if (failure == null) {
                            handle(response, handler);
                        } else if (request.apiKey() == ApiKeys.FETCH.id
                                && failure instanceof SourceNetwork.UnusableResponseException) {
                            fail(Trouble.Kind.FAILED, "sent an " + describe(failure) + ".");
                        } else {
                            fail(
                                    Trouble.Kind.SOURCE_LOST,
                                    "cannot be read: " + describe(failure)
                                            + ". Check the broker, the network and the link's security settings.");
                        }
                    }));
        } catch (RuntimeException failure) {
            fail(Trouble.Kind.FAILED, "cannot be contacted: " + describe(failure) + ". Correct the link's settings.");
        }
    }

    private void handle(SourceNetwork.Response response, Consumer<SourceNetwork.Response> handler) {
        busy = false;
        try {
            if (!closed) {
                handler.accept(response);
            }
        } catch (RuntimeException failure) {
            fail(Trouble.Kind.FAILED, "sent an invalid response: " + describe(failure) + ".");
        } finally {
            response.release().run();
        }
    }

    private void negotiate(ApiVersionsResponseData offered) {
        for (Versions needed : NEEDED) {
            if (!agree(needed, offered)) {
                fail(
                        Trouble.Kind.FAILED,
                        "has no usable version of " + needed.api().name + ". Links need Kafka 2.1 or newer.");
                return;
            }
        }
        agree(SETTINGS, offered);
        send(SourceRequests.metadata(List.of()), response -> {
            String found = ((MetadataResponseData) response.body()).clusterId();
            String expected = context.settings().sourceClusterId();
            if (!expected.equals(found)) {
                fail(
                        Trouble.Kind.SOURCE_CHANGED,
                        "belongs to cluster " + found + ", not to " + expected
                                + ". Correct the link's bootstrap.servers, or fail over.");
            }
        });
    }

    /** Returns whether both sides have a version of the API. */
    private boolean agree(Versions ours, ApiVersionsResponseData offered) {
        ApiVersionsResponseData.ApiVersion theirs = offered.apiKeys().find(ours.api().id);
        if (theirs == null || theirs.maxVersion() < ours.oldest() || theirs.minVersion() > ours.newest()) {
            return false;
        }
        versions.put(ours.api(), (short) Math.min(ours.newest(), theirs.maxVersion()));
        return true;
    }

    private void fail(Trouble.Kind kind, String what) {
        if (!closed) {
            close();
            Problem problem = new Problem(
                    kind, "The broker at " + address.getHostString() + ":" + address.getPort() + " " + what);
            context.problems().accept(problem);
            failed.accept(problem);
        }
    }

    /** One line. Akka wraps the cause of a failed connect in a dump of its command. */
    private static String describe(Throwable failure) {
        Throwable cause = failure.getCause();
        Throwable shown = cause instanceof IOException ? cause : failure;
        return Objects.toString(shown.getMessage(), shown.getClass().getSimpleName())
                .replace('\n', ' ');
    }

    void close() {
        closed = true;
        if (connection != null) {
            connection.close();
        }
    }
}
