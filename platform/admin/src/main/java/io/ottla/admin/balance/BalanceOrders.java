package io.ottla.admin.balance;

import static io.ottla.clients.KafkaResults.result;

import io.ottla.admin.Settings;
import io.ottla.balance.BalanceMode;
import io.ottla.balance.BalanceOrder;
import io.ottla.balance.BalanceStatus;
import io.ottla.balance.BalanceText;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.InvalidRequestException;

/** Gives the balancer orders, through its config resource. */
public final class BalanceOrders {
    private static final ConfigResource BALANCER = new ConfigResource(ConfigResource.Type.TOPIC, BalanceOrder.RESOURCE);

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

    /** The plan and its progress. */
    public BalanceStatus status() {
        Map<String, String> pieces = new HashMap<>();
        result(admin.describeConfigs(List.of(BALANCER)).all())
                .values()
                .forEach(config -> config.entries().forEach(entry -> pieces.put(entry.name(), entry.value())));
        return BalanceText.read(pieces);
    }

    /** Runs the plan once. */
    public void execute(BalanceStatus present) {
        requireOn(present);
        order(BalanceOrder.EXECUTE, "");
    }

    /** Cordons the log directory {@code BROKER:PATH}, and moves its replicas away. */
    public void drain(BalanceStatus present, String directory) {
        requireOn(present);
        order(BalanceOrder.DRAIN, directory);
    }

    /** Lets the log directory {@code BROKER:PATH} take replicas again. */
    public void uncordon(String directory) {
        order(BalanceOrder.UNCORDON, directory);
    }

    /** Lets the balancer move a list of {@code TOPIC} or {@code TOPIC:PARTITION}. */
    public void unpin(String partitions) {
        order(BalanceOrder.UNPIN, partitions);
    }

    private static void requireOn(BalanceStatus present) {
        if (present.isIn(BalanceMode.OFF)) {
            throw new Off();
        }
    }

    private void order(BalanceOrder order, String argument) {
        AlterConfigOp change = new AlterConfigOp(new ConfigEntry(order.label(), argument), AlterConfigOp.OpType.SET);
        result(admin.incrementalAlterConfigs(Map.of(BALANCER, List.of(change))).all());
    }

    /** Sets the mode for the whole cluster. */
    public void setMode(BalanceMode mode) {
        Settings.ofCluster(admin).set(Map.of(BalanceMode.SETTING, mode.label()));
    }

    /** Takes the running moves back. In the mode auto they would begin again, so that mode becomes plan first. */
    public void cancel(BalanceStatus present) {
        if (present.isIn(BalanceMode.AUTO)) {
            setMode(BalanceMode.PLAN);
        }
        order(BalanceOrder.CANCEL, "");
    }
}
