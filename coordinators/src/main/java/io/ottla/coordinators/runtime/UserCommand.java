package io.ottla.coordinators.runtime;

import io.ottla.coordinators.runtime.state.CoordinatorCommand;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.security.auth.KafkaPrincipal;

/** A command on its way to the entity's actor, with the principal who pays for the heap that it takes. */
public record UserCommand(KafkaPrincipal principal, CoordinatorCommand command) implements CoordinatorCommand {
    @Override
    public String entityId() {
        return command.entityId();
    }

    @Override
    public void refuse(Errors error) {
        command.refuse(error);
    }
}
