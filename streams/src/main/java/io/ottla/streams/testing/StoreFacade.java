package io.ottla.streams.testing;

import io.ottla.streams.store.Cursor;
import io.ottla.streams.store.ValueFormat;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.List;
import org.apache.kafka.streams.KeyValue;
import org.apache.kafka.streams.processor.StateStore;
import org.apache.kafka.streams.state.AggregationWithHeaders;
import org.apache.kafka.streams.state.KeyValueIterator;
import org.apache.kafka.streams.state.ValueAndTimestamp;
import org.apache.kafka.streams.state.ValueTimestampHeaders;
import org.apache.kafka.streams.state.WindowStoreIterator;
import org.jspecify.annotations.Nullable;

/** Shows a store to a test with values of a poorer format: without their headers, or also without timestamps. */
public final class StoreFacade {
    private StoreFacade() {}

    /** Returns null unless the store is of this kind and keeps all that the format shows. */
    @SuppressWarnings("unchecked") // The store and the proxy implement the kind.
    public static <S> @Nullable S of(@Nullable StateStore store, Class<? super S> kind, ValueFormat shown) {
        ValueFormat own = ValueFormat.of(store);
        if (!kind.isInstance(store) || !own.covers(shown)) {
            return null;
        }
        if (own == shown) {
            return (S) store;
        }
        return (S) Proxy.newProxyInstance(kind.getClassLoader(), new Class<?>[] {kind}, (proxy, method, arguments) -> {
            if (method.getName().equals("putAll")) {
                arguments[0] = ((List<KeyValue<Object, Object>>) arguments[0])
                        .stream()
                                .map(pair -> KeyValue.pair(pair.key, shown.rewrap(pair.value, own)))
                                .toList();
            } else if (method.getName().startsWith("put")) {
                arguments[1] = shown.rewrap(arguments[1], own);
            }
            try {
                return present(method.invoke(store, arguments), own, shown);
            } catch (InvocationTargetException e) {
                throw e.getCause();
            }
        });
    }

    private static @Nullable Object present(@Nullable Object result, ValueFormat own, ValueFormat shown) {
        if (result instanceof WindowStoreIterator<?> windows) {
            return Cursor.byTime(Cursor.map(windows, (start, value) -> KeyValue.pair(start, own.rewrap(value, shown))));
        }
        if (result instanceof KeyValueIterator<?, ?> rows) {
            return Cursor.map(rows, (key, value) -> KeyValue.pair(key, own.rewrap(value, shown)));
        }
        boolean isValue = result instanceof ValueAndTimestamp<?>
                || result instanceof ValueTimestampHeaders<?>
                || result instanceof AggregationWithHeaders<?>;
        return isValue ? own.rewrap(result, shown) : result;
    }
}
