package io.ottla.connect.worker;

import io.ottla.connect.definition.BrokerCalls;
import io.ottla.connect.definition.ClientFactory;
import io.ottla.connect.definition.ConnectorDefinition;
import io.ottla.connect.definition.ConnectorValidator;
import io.ottla.connect.definition.PluginEnvironment;
import io.ottla.connect.definition.Validation;
import io.ottla.connect.offsets.OffsetEditor;
import io.ottla.connect.offsets.OffsetEntry;
import io.ottla.connect.offsets.OffsetTopic;
import io.ottla.connect.task.TaskListener;
import io.ottla.connect.task.TaskSpec;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.connect.errors.ConnectException;
import org.jspecify.annotations.Nullable;

/** Runs plugin code for a worker process. Thread-safe. All methods except {@link #connector} and {@link #task} may block. */
final class PluginHost implements AutoCloseable {
    private final PluginEnvironment environment;
    private final OffsetTopic offsets;
    private volatile Map<String, List<String>> keptFolders = Map.of();
    /** A host with Kafka Connect's worker settings. */
    public PluginHost(Map<String, String> worker) {
        this(worker, ClientFactory.NETWORK);
    }

    PluginHost(Map<String, String> worker, ClientFactory clients) {
        environment = PluginEnvironment.of(worker, clients);
        offsets = OffsetTopic.ofWorker(environment);
    }
    /** The context loader for the worker's own threads, whose Kafka clients may need the shared jars. */
    ClassLoader loader() {
        return environment.plugins().workerLoader();
    }

    /** Sets the plugin folders that each connector prefers to those with newer versions. Does not block. */
    void keep(Map<String, List<String>> folders) {
        keptFolders = folders;
    }

    /** Worker settings with their references to config providers resolved. */
    Map<String, String> resolve(Map<String, String> settings) {
        return environment.secrets().resolve(settings).data();
    }

    /** Checks a configuration. An unknown connector class throws {@link ConnectException}. */
    public Validation validate(Map<String, String> config) {
        return ConnectorValidator.validate(environment, config);
    }
    /** The definitions of a plugin's settings. */
    public List<Map<String, Object>> describe(String plugin, @Nullable String version) {
        return ConnectorValidator.describe(
                environment.plugins(), environment.plugins().any(plugin, version));
    }
    /** A connector that is ready to run. */
    public ConnectorRun connector(String name, Map<String, String> config, ConnectorRun.Listener listener) {
        return new ConnectorRun(() -> define(name, config), config, listener, offsets);
    }
    /** A task that is ready to run. */
    public TaskRun task(TaskSpec spec, TaskListener listener) {
        return new HostedTask(() -> define(spec.connector(), spec.connectorConfig()), spec, listener, offsets);
    }
    /** Fences the transactional producers of a source's first {@code taskCount} tasks. */
    public void fenceTasks(String name, Map<String, String> config, int taskCount) {
        List<String> ids = IntStream.range(0, taskCount)
                .mapToObj(task -> environment.settings().transactionalId(name, task))
                .toList();
        try (Admin admin = define(name, config).newAdmin()) {
            BrokerCalls.await(admin.fenceProducers(ids).all(), "fence the tasks of " + name);
        }
    }
    /** A connector's committed offsets. */
    public List<OffsetEntry> offsets(String name, Map<String, String> config) {
        return edit(name, config, OffsetEditor::read);
    }
    /** Changes offsets of a stopped connector, and returns a message for the user. */
    public String alterOffsets(String name, Map<String, String> config, List<OffsetEntry> entries) {
        return edit(name, config, editor -> outcome("altered", editor.alter(entries)));
    }
    /** Deletes the offsets of a stopped connector, and returns a message for the user. */
    public String resetOffsets(String name, Map<String, String> config) {
        return edit(name, config, editor -> outcome("reset", editor.reset()));
    }

    private <T> T edit(String name, Map<String, String> config, Function<OffsetEditor, T> action) {
        try (OffsetEditor editor = OffsetEditor.open(define(name, config), offsets)) {
            return action.apply(editor);
        } catch (UnsupportedOperationException e) {
            throw new ConnectException("the plugin of " + name + " does not allow changes to its offsets", e);
        }
    }

    private static String outcome(String verb, boolean confirmed) {
        return "The offsets for this connector have been " + verb + " successfully"
                + (confirmed ? "" : ". If the connector also keeps offsets in another system, change them there too.");
    }

    private ConnectorDefinition define(String name, Map<String, String> config) {
        List<Path> kept =
                keptFolders.getOrDefault(name, List.of()).stream().map(Path::of).toList();
        return ConnectorDefinition.of(name, config, kept, environment);
    }

    @Override
    public void close() {
        offsets.close();
        environment.close();
    }
}
