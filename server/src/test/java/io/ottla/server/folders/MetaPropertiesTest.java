package io.ottla.server.folders;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordedEvent;
import jdk.jfr.consumer.RecordingFile;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MetaPropertiesTest {
    @Test
    void forcesTheTemporaryFileAndThenTheFolder(@TempDir Path root) throws IOException {
        Path folder = root.resolve("data");
        Path events = root.resolve("events.jfr");
        MetaProperties properties = new MetaProperties("cluster", 7, Uuid.randomUuid());

        try (Recording recording = new Recording()) {
            recording.enable("jdk.FileForce").withThreshold(Duration.ZERO);
            recording.start();
            properties.save(folder);
            recording.stop();
            recording.dump(events);
        }

        List<String> forced = RecordingFile.readAllEvents(events).stream()
                .filter(event -> event.getEventType().getName().equals("jdk.FileForce"))
                .sorted(Comparator.comparing(RecordedEvent::getStartTime))
                .map(event -> event.getString("path"))
                .toList();
        assertThat(forced)
                .containsSubsequence(folder.resolve("meta.properties.next").toString(), folder.toString());
        assertThat(MetaProperties.load(folder)).contains(properties);
    }
}
