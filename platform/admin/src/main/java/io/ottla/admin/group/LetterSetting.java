package io.ottla.admin.group;

import io.ottla.admin.Settings;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.errors.AuthorizationException;

/** The setting in which a share group names a topic for its dead letters. */
public final class LetterSetting {
    /** Its name. */
    public static final String NAME = "errors.deadletterqueue.topic.name";

    private LetterSetting() {}

    /** Empty if the group names none, or the caller may not see the group's settings. Blocks. */
    public static Optional<String> of(Admin admin, String group) {
        try {
            return Settings.ofGroup(admin, group).list().stream()
                    .filter(setting -> setting.name().equals(NAME))
                    .flatMap(setting -> Stream.ofNullable(setting.value()))
                    .filter(topic -> !topic.isEmpty())
                    .findFirst();
        } catch (AuthorizationException hidden) {
            return Optional.empty();
        }
    }
}
