package io.ottla.web.endpoint;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;

/** The OpenAPI documents that a node's other parts add to {@code /openapi.json}. Thread-safe. */
public final class ApiDescriptions implements AutoCloseable {
    private final List<Supplier<ObjectNode>> documents = new CopyOnWriteArrayList<>();

    /** Adds a document, which is built when somebody asks for it. */
    public void add(Supplier<ObjectNode> document) {
        documents.add(document);
    }

    /** Adds the paths and schemas of all documents to the given one, and returns it. */
    public ObjectNode addTo(ObjectNode target) {
        for (Supplier<ObjectNode> supplier : documents) {
            ObjectNode document = supplier.get();
            for (String pointer : List.of("/paths", "/components/schemas")) {
                target.withObject(pointer).setAll(document.withObject(pointer));
            }
        }
        return target;
    }

    @Override
    public void close() {
        documents.clear();
    }
}
