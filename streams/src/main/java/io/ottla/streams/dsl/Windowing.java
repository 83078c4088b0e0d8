package io.ottla.streams.dsl;

import io.ottla.streams.operator.AggregateRole;
import io.ottla.streams.operator.Fold;
import io.ottla.streams.operator.SessionAggregate;
import io.ottla.streams.operator.SlidingAggregate;
import io.ottla.streams.operator.TableOperators;
import io.ottla.streams.operator.TableWriter;
import io.ottla.streams.operator.TimeAggregate;
import io.ottla.streams.store.TypedStoreBuilder;
import java.time.Duration;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.streams.kstream.EmitStrategy;
import org.apache.kafka.streams.kstream.SessionWindows;
import org.apache.kafka.streams.kstream.SlidingWindows;
import org.apache.kafka.streams.kstream.UnlimitedWindows;
import org.apache.kafka.streams.kstream.WindowedSerdes;
import org.apache.kafka.streams.kstream.Windows;
import org.apache.kafka.streams.processor.api.Record;
import org.apache.kafka.streams.state.DslStoreSuppliers;
import org.apache.kafka.streams.state.StoreBuilder;
import org.jspecify.annotations.Nullable;

/** The windows of an aggregation (Windows, SlidingWindows, SessionWindows or null) and when they emit. */
record Windowing(@Nullable Object windows, EmitStrategy emit) {
    static final Windowing NONE = new Windowing(null, EmitStrategy.onWindowUpdate());

    Windowing {
        if (windows instanceof UnlimitedWindows && onClose(emit)) {
            throw new IllegalArgumentException("An unlimited window never closes; emit on update");
        }
    }

    static Windowing of(Object windows) {
        return new Windowing(Objects.requireNonNull(windows, "windows cannot be null"), NONE.emit);
    }

    static boolean onClose(EmitStrategy emit) {
        return emit.type() == EmitStrategy.StrategyType.ON_WINDOW_CLOSE;
    }

    private long size() {
        return windows instanceof SlidingWindows sliding
                ? sliding.timeDifferenceMs()
                : ((Windows<?>) Objects.requireNonNull(windows)).size();
    }

    @Nullable
    Long graceMs() {
        if (windows instanceof SessionWindows session) {
            return session.gracePeriodMs() + session.inactivityGap();
        }
        if (windows instanceof SlidingWindows sliding) {
            return sliding.gracePeriodMs();
        }
        return windows instanceof Windows<?> time ? time.gracePeriodMs() : null;
    }

    @Nullable
    Serde<?> keys(@Nullable Serde<?> inner) {
        if (windows == null || inner == null) {
            return inner;
        }
        return windows instanceof SessionWindows
                ? new WindowedSerdes.SessionWindowedSerde<>(inner)
                : new WindowedSerdes.TimeWindowedSerde<>(inner, size());
    }

    Function<DslStoreSuppliers, StoreBuilder<?>> store(TableStore store) {
        if (windows == null) {
            return store::keyValue;
        }
        boolean session = windows instanceof SessionWindows;
        boolean sliding = windows instanceof SlidingWindows;
        long grace = Objects.requireNonNull(graceMs());
        Duration retention = store.retention(grace + (session ? 0 : size() * (sliding ? 2 : 1)));
        return defaults -> TypedStoreBuilder.withGrace(
                session
                        ? store.session(defaults, retention, emit)
                        : store.window(defaults, retention, size(), emit, sliding),
                grace);
    }

    Consumer<Record<Object, Object>> open(TableWriter out, Fold fold, int input, boolean suppressed) {
        AggregateRole role = new AggregateRole(input, onClose(emit), suppressed);
        if (windows instanceof SessionWindows session) {
            return new SessionAggregate(out, fold, role, session);
        }
        if (windows instanceof SlidingWindows sliding) {
            return new SlidingAggregate(out, fold, role, sliding);
        }
        return windows instanceof Windows<?> time
                ? new TimeAggregate(out, fold, role, time)
                : TableOperators.aggregate(out, fold);
    }
}
