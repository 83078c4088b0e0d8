package org.apache.kafka.streams.kstream;

import java.util.Objects;

/** A key in a window. */
public class Windowed<K> {
    private final K key;
    private final Window window;

    public Windowed(K key, Window window) {
        this.key = key;
        this.window = window;
    }

    public K key() {
        return key;
    }

    public Window window() {
        return window;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Windowed<?> that
                && Objects.equals(key, that.key)
                && Objects.equals(window, that.window);
    }

    @Override
    public int hashCode() {
        return Window.fold(Objects.hashCode(window), Objects.hashCode(key));
    }

    @Override
    public String toString() {
        return "[" + key + "@" + window.start() + "/" + window.end() + "]";
    }
}
