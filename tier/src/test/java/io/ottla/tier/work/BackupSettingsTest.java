package io.ottla.tier.work;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.actors.config.BrokerSettings;
import io.ottla.actors.metadata.ConfigResource;
import io.ottla.actors.metadata.MetadataEvent;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.MetadataReplay;
import io.ottla.limits.conventions.LetterTopic;
import io.ottla.tier.work.BackupSettings.Treatment;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class BackupSettingsTest {
    private static final BackupSettings SETTINGS = BackupSettings.of(BrokerSettings.of(Map.of(
            "remote.log.storage.system.enable", "true",
            "ottla.tier.url", "file:///store",
            "ottla.backup.enable", "true",
            "ottla.backup.key", "only-for-this-test-only-for-this-test",
            "ottla.backup.encrypt.topics", "payments",
            "ottla.backup.exclude", "cards")));

    @ParameterizedTest
    @CsvSource({"payments, ENCRYPTED", "cards, LEFT_OUT", "mails, CLEAR"})
    void deadLettersAreStoredLikeTheirJobs(String jobs, Treatment treatment) {
        LetterTopic first = new LetterTopic("workers", jobs);
        LetterTopic second = new LetterTopic("rescuers", first.name());
        MetadataImage image = with(with(MetadataImage.EMPTY, first), second);

        assertThat(image.topics().all())
                .hasSize(2)
                .allSatisfy(
                        topic -> assertThat(SETTINGS.treatment(image, topic)).isEqualTo(treatment));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "\n", "short"})
    void aKeyThatIsGivenAndUnusableIsAFault(String key) {
        BackupSettings settings = BackupSettings.of(BrokerSettings.of(Map.of(BackupSettings.KEY, key)));

        assertThat(settings.key()).isEmpty();
        assertThat(settings.fault()).get().asString().contains("fewer than 32 characters");
        assertThat(BackupSettings.of(BrokerSettings.defaults()).fault()).isEmpty();
    }

    private static MetadataImage with(MetadataImage image, LetterTopic letters) {
        return MetadataReplay.replay(
                image,
                List.of(
                        new MetadataEvent.TopicCreated(letters.name(), Uuid.randomUuid(), 1, List.of(List.of(1))),
                        new MetadataEvent.ConfigChanged(
                                ConfigResource.topic(letters.name()),
                                LetterTopic.ORIGIN,
                                Optional.of(letters.origin()))));
    }
}
