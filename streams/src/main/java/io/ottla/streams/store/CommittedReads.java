package io.ottla.streams.store;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.time.Instant;
import java.util.Arrays;
import java.util.Objects;
import java.util.function.Supplier;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.streams.state.KeyValueStore;
import org.apache.kafka.streams.state.ReadOnlyKeyValueStore;
import org.apache.kafka.streams.state.ReadOnlySessionStore;
import org.apache.kafka.streams.state.ReadOnlyWindowStore;
import org.apache.kafka.streams.state.SessionStore;
import org.apache.kafka.streams.state.WindowStore;
import org.jspecify.annotations.Nullable;

/**
 * Marks a thread that reads at {@code READ_COMMITTED}. The built-in stores then pass by their cache and their transaction. The mark
 * also reaches a built-in store that the application has wrapped. An iterator keeps the level at which it was opened.
 */
public final class CommittedReads {
    private static final ThreadLocal<Boolean> ACTIVE = ThreadLocal.withInitial(() -> false);

    private CommittedReads() {}

    static boolean active() {
        return ACTIVE.get();
    }

    /** Runs a read at this level. */
    public static <T extends @Nullable Object> T at(IsolationLevel level, Supplier<T> read) {
        boolean before = ACTIVE.get();
        ACTIVE.set(before || level == IsolationLevel.READ_COMMITTED);
        try {
            return read.get();
        } finally {
            ACTIVE.set(before);
        }
    }

    /** The result of {@code readOnly} for a built-in store. The type is the interface that this method returns. */
    @SuppressWarnings("unchecked") // The type is the erasure of T.
    static <T> T view(Class<? super T> type, T store, IsolationLevel level) {
        if (Objects.requireNonNull(level, "isolationLevel cannot be null") != IsolationLevel.READ_COMMITTED) {
            return store;
        }
        return (T) Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (view, method, arguments) -> {
            if (method.getName().startsWith("put") || method.getName().equals("delete")) {
                throw new UnsupportedOperationException("The view of a store cannot write");
            }
            return at(level, () -> call(store, method, arguments));
        });
    }

    /** What a byte store shows at {@code READ_COMMITTED}, with the store's own type. Only its reads work. */
    @SuppressWarnings("unchecked") // S is one of the three kinds.
    static <S> S viewOfBytes(S store) {
        IsolationLevel level = IsolationLevel.READ_COMMITTED;
        if (store instanceof WindowStore<?, ?> windows) {
            return (S) widened(WindowStore.class, ReadOnlyWindowStore.class, windows.readOnly(level));
        }
        return store instanceof SessionStore<?, ?> sessions
                ? (S) widened(SessionStore.class, ReadOnlySessionStore.class, sessions.readOnly(level))
                : (S) widened(
                        KeyValueStore.class,
                        ReadOnlyKeyValueStore.class,
                        ((KeyValueStore<?, ?>) store).readOnly(level));
    }

    private static Object widened(Class<?> wide, Class<?> narrow, Object view) {
        if (wide.isInstance(view)) {
            return view;
        }
        return Proxy.newProxyInstance(wide.getClassLoader(), new Class<?>[] {wide}, (store, method, arguments) -> {
            if (method.getDeclaringClass().isAssignableFrom(narrow) || !WindowStore.class.equals(wide)) {
                return call(view, narrow.getMethod(method.getName(), method.getParameterTypes()), arguments);
            }
            return callWithInstants(view, method, arguments);
        });
    }

    /** A window store takes ranges of times as numbers, and its view as instants. */
    private static @Nullable Object callWithInstants(Object view, Method method, Object[] arguments)
            throws NoSuchMethodException {
        Class<?>[] types = method.getParameterTypes();
        Object[] converted = Arrays.copyOf(arguments, arguments.length);
        for (int i = 0; i < types.length; i++) {
            if (types[i] == long.class) {
                types[i] = Instant.class;
                converted[i] = Instant.ofEpochMilli((Long) arguments[i]);
            }
        }
        return call(view, ReadOnlyWindowStore.class.getMethod(method.getName(), types), converted);
    }

    private static @Nullable Object call(Object target, Method method, Object @Nullable [] arguments) {
        try {
            return method.invoke(target, arguments);
        } catch (InvocationTargetException e) {
            if (e.getCause() instanceof Error error) {
                throw error;
            }
            throw e.getCause() instanceof RuntimeException failure ? failure : new IllegalStateException(e.getCause());
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e);
        }
    }
}
