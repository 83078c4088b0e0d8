package io.ottla.tiernode.job;

import static io.ottla.clients.KafkaResults.result;

import io.ottla.actors.controller.AlterTiers;
import io.ottla.actors.controller.TierChange;
import io.ottla.actors.metadata.ConfigResource;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.AlterConfigsOptions;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.protocol.Errors;

/** One change of the cluster or the store. Both methods block, and throw a KafkaException if the change is refused. */
public interface Action {
    void apply(Execution on) throws IOException;

    /** Finds out whether the change would be refused, and changes nothing. */
    default void validate(Execution on) throws IOException {}

    /** A change that the controller makes. */
    record Ask(TierChange change) implements Action {
        @Override
        public void apply(Execution on) {
            AlterTiers.Result answer = on.context()
                    .admin()
                    .get()
                    .orElseThrow()
                    .ask(change)
                    .toCompletableFuture()
                    .join();
            if (answer.error() == Errors.NOT_CONTROLLER) {
                throw new IllegalStateException("the controller has not answered; run the command again");
            }
            if (answer.error() != Errors.NONE) {
                throw new KafkaException(
                        answer.message().isEmpty() ? answer.error().message() : answer.message());
            }
        }
    }

    /** Sets dynamic settings. */
    record Configure(ConfigResource resource, Map<String, String> values) implements Action {
        @Override
        public void apply(Execution on) throws IOException {
            alter(on, false);
        }

        @Override
        public void validate(Execution on) throws IOException {
            alter(on, true);
        }

        private void alter(Execution on, boolean validateOnly) throws IOException {
            List<AlterConfigOp> changes = values.entrySet().stream()
                    .map(one ->
                            new AlterConfigOp(new ConfigEntry(one.getKey(), one.getValue()), AlterConfigOp.OpType.SET))
                    .toList();
            var ofKafka = new org.apache.kafka.common.config.ConfigResource(
                    org.apache.kafka.common.config.ConfigResource.Type.valueOf(
                            resource.type().name()),
                    resource.name());
            result(on.admin()
                    .incrementalAlterConfigs(
                            Map.of(ofKafka, changes), new AlterConfigsOptions().validateOnly(validateOnly))
                    .all());
        }
    }
}
