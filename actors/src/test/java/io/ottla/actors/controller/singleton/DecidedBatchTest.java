package io.ottla.actors.controller.singleton;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.TestInbox;
import io.ottla.actors.controller.Controller;
import io.ottla.actors.controller.state.EventsAndReply;
import io.ottla.actors.metadata.MetadataEvent;
import io.ottla.actors.metadata.MetadataImage;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

class DecidedBatchTest {
    private final TestInbox<Controller.ProducerIdsAllocated> answers = TestInbox.create();
    private final List<Controller.Command> mistakes = new ArrayList<>();

    @Test
    void aRuleThatThrowsIsAnsweredAsAMistakeAndAllOthersGoOn() {
        Controller.Command first = new Controller.AllocateProducerIds(1, answers.getRef());
        Controller.Command faulty = new Controller.AllocateProducerIds(13, answers.getRef());
        Controller.Command last = new Controller.AllocateProducerIds(2, answers.getRef());

        DecidedBatch batch = DecidedBatch.of(
                MetadataImage.EMPTY,
                List.of(first, faulty, last),
                DecidedBatchTest::decide,
                (command, mistake) -> mistakes.add(command));
        batch.verdicts().forEach(verdict -> verdict.answer(2));

        assertThat(mistakes).containsExactly(faulty);
        assertThat(batch.events())
                .containsExactly(new MetadataEvent.ProducerIdsAllocated(0), new MetadataEvent.ProducerIdsAllocated(1));
        assertThat(answers.getAllReceived())
                .extracting(Controller.ProducerIdsAllocated::error)
                .containsExactly(Errors.UNKNOWN_SERVER_ERROR);
    }

    /** Writes down after how many events it was asked, and knows no broker 13. */
    private static EventsAndReply decide(MetadataImage image, Controller.Command command) {
        if (command instanceof Controller.AllocateProducerIds allocate && allocate.brokerId() == 13) {
            throw new IllegalStateException("a rule with a mistake");
        }
        return new EventsAndReply(List.of(new MetadataEvent.ProducerIdsAllocated(image.sequenceNr())), unused -> {});
    }
}
