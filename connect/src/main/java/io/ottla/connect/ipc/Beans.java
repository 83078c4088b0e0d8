package io.ottla.connect.ipc;

import io.ottla.parts.worker.PipeMessage;
import java.util.List;
import java.util.Map;

/** The numbers that a worker's plugins publish over JMX. */
public record Beans(List<Value> values) implements PipeMessage {
    /** One attribute, with the name and the labels that it has in {@code /metrics}. */
    public record Value(String name, Map<String, String> labels, double value) {}

    @Override
    public boolean showsLife() {
        return false;
    }
}
