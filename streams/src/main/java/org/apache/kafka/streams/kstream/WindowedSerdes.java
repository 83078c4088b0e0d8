package org.apache.kafka.streams.kstream;

import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/** Serdes for windowed keys. */
public class WindowedSerdes {
    /** The serde of keys in time windows. */
    public static class TimeWindowedSerde<T> extends Serdes.WrapperSerde<Windowed<T>> {
        public TimeWindowedSerde() {
            super(new TimeWindowedSerializer<>(), new TimeWindowedDeserializer<>());
        }

        public TimeWindowedSerde(Serde<T> inner, long size) {
            super(
                    new TimeWindowedSerializer<>(inner.serializer()),
                    new TimeWindowedDeserializer<>(inner.deserializer(), size));
        }

        public TimeWindowedSerde<T> forChangelog(boolean changelog) {
            ((TimeWindowedDeserializer<T>) deserializer()).setIsChangelogTopic(changelog);
            return this;
        }
    }

    /** The serde of keys in session windows. */
    public static class SessionWindowedSerde<T> extends Serdes.WrapperSerde<Windowed<T>> {
        public SessionWindowedSerde() {
            super(new SessionWindowedSerializer<>(), new SessionWindowedDeserializer<>());
        }

        public SessionWindowedSerde(Serde<T> inner) {
            super(
                    new SessionWindowedSerializer<>(inner.serializer()),
                    new SessionWindowedDeserializer<>(inner.deserializer()));
        }
    }

    public static <T> Serde<Windowed<T>> timeWindowedSerdeFrom(Class<T> type, long size) {
        return new TimeWindowedSerde<>(Serdes.serdeFrom(type), size);
    }

    public static <T> Serde<Windowed<T>> sessionWindowedSerdeFrom(Class<T> type) {
        return new SessionWindowedSerde<>(Serdes.serdeFrom(type));
    }

    /** The constructor's inner half or else the configured one, which is then configured. If both exist, their classes must agree. */
    @SuppressWarnings("unchecked") // The settings name a class without its type arguments.
    static <T> T inner(
            @Nullable T given,
            Map<String, ?> configs,
            String key,
            Function<Serde<?>, Object> half,
            Consumer<T> configure) {
        String setting = configs.get(key) == null ? "windowed.inner.class.serde" : key;
        if (configs.get(setting) == null) {
            if (given == null) {
                throw new IllegalArgumentException("Set " + key + " or pass it to the constructor");
            }
            return given;
        }
        Object made =
                Utils.newInstance((Class<?>) ConfigDef.parseType(setting, configs.get(setting), ConfigDef.Type.CLASS));
        T named = (T) (made instanceof Serde<?> serde ? half.apply(serde) : made);
        if (given == null) {
            configure.accept(named);
            return named;
        }
        if (given.getClass() != named.getClass()) {
            throw new IllegalArgumentException(
                    "The constructor was given a " + given.getClass().getName() + ", but " + setting + " names "
                            + named.getClass().getName());
        }
        return given;
    }

    static <T> T ready(@Nullable T inner) {
        return Objects.requireNonNull(inner, "inner cannot be null: pass it to the constructor or call configure()");
    }
}
