package io.ottla.multinode.harness;

import java.util.Optional;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterTestExecutionCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.opentest4j.TestAbortedException;

/**
 * One node for all tests of a class, as a static field with {@code @RegisterExtension}. When a test fails, its folder with
 * logs, data and a thread dump stays in {@code target/nodes} and the report names it.
 */
public final class NodeExtension implements BeforeAllCallback, AfterTestExecutionCallback, AfterAllCallback {
    private final UnaryOperator<NodeSettings> adjustment;
    private final boolean shared;
    private Optional<OttlaProcess> node = Optional.empty();
    private boolean failed;

    private NodeExtension(UnaryOperator<NodeSettings> adjustment, boolean shared) {
        this.adjustment = adjustment;
        this.shared = shared;
    }

    /**
     * The node with default settings that the classes of a JVM share, in any order. The class must not stop it, change its settings,
     * install plugins or expect it to be empty. Its topics are deleted after it. Its groups, transactional ids and subjects stay, so their
     * names must be its own.
     */
    public static NodeExtension shared() {
        return new NodeExtension(settings -> settings, true);
    }

    /** A node of its own with default settings. */
    public static NodeExtension withDefaults() {
        return with(settings -> settings);
    }

    /** A node with settings of its own. */
    public static NodeExtension with(UnaryOperator<NodeSettings> adjustment) {
        return new NodeExtension(adjustment, false);
    }

    /** The node. */
    public OttlaProcess process() {
        return node.orElseThrow(() -> new IllegalStateException("the node has not been started"));
    }

    /** The node's {@code bootstrap.servers}. */
    public String bootstrap() {
        return process().bootstrap();
    }

    /** Where the node's HTTP port is, as {@code http://host:port}. */
    public String httpUrl() {
        return "http://" + process().addresses().http();
    }

    @Override
    public void beforeAll(ExtensionContext context) {
        String name = context.getRequiredTestClass().getSimpleName();
        node = Optional.of(
                shared
                        ? SharedNode.of(context).take(context)
                        : OttlaProcess.start(adjustment.apply(NodeSettings.named(name))));
    }

    @Override
    public void afterTestExecution(ExtensionContext context) {
        if (context.getExecutionException().filter(NodeExtension::isFailure).isPresent()) {
            failed = true;
            context.publishReportEntry("node", process().keepEvidence().toString());
        }
    }

    @Override
    public void afterAll(ExtensionContext context) {
        if (node.isEmpty()) {
            return;
        }
        if (shared
                && (failed
                        || context.getExecutionException()
                                .filter(NodeExtension::isFailure)
                                .isPresent())) {
            SharedNode.of(context).retire();
        } else if (shared) {
            SharedNode.of(context).release();
        } else if (failed) {
            process().close();
        } else {
            process().closeAndForget();
        }
    }

    private static boolean isFailure(Throwable thrown) {
        return !(thrown instanceof TestAbortedException);
    }
}
