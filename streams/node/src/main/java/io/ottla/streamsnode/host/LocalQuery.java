package io.ottla.streamsnode.host;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.ottla.streams.runtime.query.HostedInstance;
import io.ottla.streams.store.CommittedReads;
import io.ottla.streams.store.StoreReader;
import io.ottla.streamsnode.wire.StoreQuery;
import io.ottla.web.Json;
import io.ottla.web.endpoint.HttpError;
import java.util.HexFormat;
import java.util.Optional;
import org.apache.kafka.common.utils.Bytes;
import org.apache.kafka.streams.errors.InvalidStateStoreException;
import org.jspecify.annotations.Nullable;

/** Runs one query on every copy of a store that an instance has. */
final class LocalQuery {
    private static final int MAX_MIB = 8;
    private static final int ROW_OVERHEAD_BYTES = 32;

    private final StoreQuery query;
    private final boolean threadSafeSerdes;
    private long bytes;

    private LocalQuery(StoreQuery query, boolean threadSafeSerdes) {
        this.threadSafeSerdes = threadSafeSerdes;
        this.query = query;
    }

    static JsonNode answer(HostedInstance instance, String name, StoreQuery query) {
        ObjectNode answer = Json.object();
        try {
            HostedInstance.Store store = instance.store(name)
                    .orElseThrow(() ->
                            HttpError.of(404, "There is no store " + name + "; choose from " + instance.storeNames()));
            answer.put("partitions", store.partitions()).putPOJO("topics", store.topics());
            LocalQuery run = new LocalQuery(query, store.threadSafeSerdes());
            return answer.putPOJO(
                    "copies",
                    store.copies().stream()
                            .flatMap(copy -> run.read(copy).stream())
                            .toList());
        } catch (HttpError e) {
            return answer.put("error_code", e.status()).put("message", e.reason());
        } catch (UnsupportedOperationException e) {
            return answer.put("error_code", 400).put("message", e.getMessage());
        }
    }

    /** Empty if the task has closed meanwhile. */
    private Optional<JsonNode> read(HostedInstance.Copy copy) {
        ObjectNode json = Json.object()
                .put("partition", copy.partition())
                .put("active", copy.active())
                .put("position", copy.position());
        try {
            StoreReader reader = new StoreReader(copy.store());
            if (query.limit() > 0) {
                addRows(reader, copy, json.putArray("entries"));
            }
            return copy.store().isOpen() ? Optional.of(json) : Optional.empty();
        } catch (InvalidStateStoreException closed) {
            return Optional.empty();
        }
    }

    /** Reads one row more than the limit, which tells the node that the result is truncated. */
    private void addRows(StoreReader reader, HostedInstance.Copy copy, ArrayNode entries) {
        int partition = copy.partition();
        RowCodec codec = new RowCodec(reader.serdes(), query.base64(), threadSafeSerdes);
        try (var rows = CommittedReads.at(
                copy.isolation(),
                () -> reader.read(
                        query.from().map(codec::key).orElse(null),
                        query.to().map(codec::key).orElse(null),
                        query.sinceMs(),
                        query.untilMs()))) {
            while (entries.size() <= query.limit() && rows.hasNext()) {
                StoreReader.Row row = rows.next().value;
                count(row.key());
                count(row.value());
                entries.add(codec.json(row, partition)
                        .put("order", HexFormat.of().formatHex(row.key().get())));
            }
        }
    }

    private void count(@Nullable Bytes data) {
        bytes += ROW_OVERHEAD_BYTES + (data == null ? 0L : data.get().length);
        if (bytes > MAX_MIB * 1024L * 1024) {
            throw HttpError.of(
                    400, "The query reads more than " + MAX_MIB + " MiB; lower the limit or narrow the range");
        }
    }
}
