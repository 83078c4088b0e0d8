package io.ottla.streams.testing;

import io.ottla.streams.store.Cursor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.List;
import org.apache.kafka.streams.KeyValue;
import org.apache.kafka.streams.state.KeyValueIterator;
import org.apache.kafka.streams.state.ValueAndTimestamp;
import org.apache.kafka.streams.state.WindowStoreIterator;

/** Shows a timestamped store to a test as a store of plain values. */
public final class PlainValues {
    private PlainValues() {}

    @SuppressWarnings("unchecked") // The proxy implements the type.
    public static <S> S of(Object target, Class<? super S> type) {
        return (S) Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> {
            if (method.getName().equals("putAll")) {
                arguments[0] = ((List<KeyValue<Object, Object>>) arguments[0])
                        .stream()
                                .map(pair -> KeyValue.pair(pair.key, ValueAndTimestamp.make(pair.value, -1)))
                                .toList();
            } else if (method.getName().startsWith("put")) {
                arguments[1] = ValueAndTimestamp.make(arguments[1], -1);
            }
            try {
                Object result = method.invoke(target, arguments);
                return result instanceof KeyValueIterator<?, ?> rows ? plainRows(rows) : plain(result);
            } catch (InvocationTargetException e) {
                throw e.getCause();
            }
        });
    }

    private static Object plainRows(KeyValueIterator<?, ?> rows) {
        if (rows instanceof WindowStoreIterator<?> windows) {
            return Cursor.byTime(Cursor.map(windows, (start, value) -> KeyValue.pair(start, plain(value))));
        }
        return Cursor.map(rows, (key, value) -> KeyValue.pair(key, plain(value)));
    }

    private static Object plain(Object result) {
        return result instanceof ValueAndTimestamp<?> stamped ? stamped.value() : result;
    }
}
