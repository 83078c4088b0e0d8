package io.ottla.actors.controller.singleton;

import io.ottla.actors.controller.Controller;
import io.ottla.actors.controller.state.EventsAndReply;
import io.ottla.actors.metadata.MetadataEvent;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.MetadataReplay;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import org.apache.kafka.common.protocol.Errors;

/**
 * Commands that are written together. Each was decided on the metadata that results from the previous ones.
 *
 * @param events what all of them change, in order
 * @param verdicts what becomes of each command, in their order
 */
record DecidedBatch(List<MetadataEvent> events, List<EventsAndReply> verdicts) {
    private static final String MISTAKE = "The controller failed to decide this request and has changed nothing;"
            + " the log of the controller's node says why.";

    /**
     * Decides. A command whose rule throws changes nothing and is answered with {@code UNKNOWN_SERVER_ERROR}: decisions have no
     * effect but their events, so that all others can go on.
     *
     * @param image the metadata before
     * @param rules decides one command
     * @param mistakes is told of each command whose rule threw
     */
    static DecidedBatch of(
            MetadataImage image,
            List<Controller.Command> commands,
            BiFunction<MetadataImage, Controller.Command, EventsAndReply> rules,
            BiConsumer<Controller.Command, RuntimeException> mistakes) {
        List<MetadataEvent> events = new ArrayList<>();
        List<EventsAndReply> verdicts = new ArrayList<>(commands.size());
        MetadataImage draft = image;
        for (Controller.Command command : commands) {
            try {
                EventsAndReply verdict = rules.apply(draft, command);
                draft = MetadataReplay.replay(draft, verdict.events());
                events.addAll(verdict.events());
                verdicts.add(verdict);
            } catch (RuntimeException mistake) {
                mistakes.accept(command, mistake);
                verdicts.add(new EventsAndReply(List.of(), _ -> refuse(command)));
            }
        }
        return new DecidedBatch(List.copyOf(events), List.copyOf(verdicts));
    }

    private static void refuse(Controller.Command command) {
        if (command instanceof Controller.Request request) {
            request.refuse(Errors.UNKNOWN_SERVER_ERROR, MISTAKE);
        }
    }
}
