package io.ottla.admin.balance;

import static io.ottla.clients.KafkaResults.result;

import io.ottla.admin.Settings;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.InvalidRequestException;

/** Gives the balancer orders, through its config resource. */
public final class BalanceOrders {
    private static final ConfigResource BALANCER = new ConfigResource(ConfigResource.Type.TOPIC, "/balance");

    private final Admin admin;

    /** The balancer makes no moves in its present mode. */
    public static final class Off extends InvalidRequestException {
        private static final long serialVersionUID = 1L;

        private Off() {
            super("The balancer is off; set ottla.balance.mode to plan or auto");
        }
    }

    /** Acts with this client's rights. */
    public BalanceOrders(Admin admin) {
        this.admin = admin;
    }

    /** The balancer's status. Its entries, in the order of their names, are the pieces of one JSON document. */
    public Map<String, String> statusPieces() {
        SortedMap<String, String> pieces = new TreeMap<>();
        result(admin.describeConfigs(List.of(BALANCER)).all())
                .values()
                .forEach(config -> config.entries().forEach(entry -> pieces.put(entry.name(), entry.value())));
        return pieces;
    }

    /** Runs the plan once. */
    public void execute(String presentMode) {
        requireOn(presentMode);
        order("execute", "");
    }

    /** Cordons the log directory {@code BROKER:PATH}, and moves its replicas away. */
    public void drain(String presentMode, String directory) {
        requireOn(presentMode);
        order("drain", directory);
    }

    /** Lets the log directory {@code BROKER:PATH} take replicas again. */
    public void uncordon(String directory) {
        order("uncordon", directory);
    }

    /** Lets the balancer move a list of {@code TOPIC} or {@code TOPIC:PARTITION}. */
    public void unpin(String partitions) {
        order("unpin", partitions);
    }

    private static void requireOn(String mode) {
        if (mode.equals("off")) {
            throw new Off();
        }
    }

    private void order(String order, String argument) {
        AlterConfigOp change = new AlterConfigOp(new ConfigEntry(order, argument), AlterConfigOp.OpType.SET);
        result(admin.incrementalAlterConfigs(Map.of(BALANCER, List.of(change))).all());
    }

    /** Sets the mode to auto, plan or off. */
    public void setMode(String mode) {
        Settings.ofCluster(admin).set(Map.of("ottla.balance.mode", mode));
    }

    /** Takes the running moves back. In the mode auto they would begin again, so that mode becomes plan first. */
    public void cancel(String presentMode) {
        if (presentMode.equals("auto")) {
            setMode("plan");
        }
        order("cancel", "");
    }
}
