package io.ottla.registry.api;

import akka.http.javadsl.model.HttpEntities;
import akka.http.javadsl.model.HttpResponse;
import akka.stream.javadsl.Source;
import akka.util.ByteString;
import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.limits.fairness.LimitRefusals;
import io.ottla.limits.heap.HeapShare;
import io.ottla.limits.heap.ReadMemory;
import io.ottla.limits.records.RecordLimit;
import io.ottla.schemas.JsonText;
import io.ottla.web.Caller;
import io.ottla.web.endpoint.Call;
import io.ottla.web.endpoint.HttpError;

/** Bounds the copies of stored schemas in responses, until they are sent (safety rule X1). A long list is sent an element at a time. */
final class LargeAnswers {
    private static final ReadMemory UNSENT =
            new ReadMemory(HeapShare.REGISTRY_ANSWERS, HeapShare.REGISTRY_ANSWERS.bytes());
    private static final int LONG_LIST_CHARS = 1 << 20;
    private static final int VALUE_CHARS = 20;

    private LargeAnswers() {}

    static HttpResponse json(Call call, JsonNode document) {
        long chars = chars(document);
        if (!document.isArray() || chars < LONG_LIST_CHARS) {
            reserve(call, chars);
            return whole(call, JsonText.compact(document));
        }
        reserve(
                call,
                document.valueStream().mapToLong(LargeAnswers::chars).max().orElse(0)
                        + (long) VALUE_CHARS * document.size());
        Source<ByteString, ?> elements = Source.from(document)
                .map(element -> ByteString.fromString(JsonText.compact(element)))
                .intersperse(ByteString.fromString("["), ByteString.fromString(","), ByteString.fromString("]"));
        return HttpResponse.create().withEntity(HttpEntities.createChunked(RegistryTypes.answer(call), elements));
    }

    static HttpResponse text(Call call, String text) {
        reserve(call, text.length());
        return whole(call, text);
    }

    private static HttpResponse whole(Call call, String text) {
        return HttpResponse.create()
                .withEntity(HttpEntities.create(RegistryTypes.answer(call), ByteString.fromString(text)));
    }

    private static void reserve(Call call, long chars) {
        if (chars <= RecordLimit.LARGE_BYTES) {
            return;
        }
        ReadMemory.Account account = UNSENT.account(Caller.principal(call.caller()));
        if (!account.tryHold(ReadMemory.COPIES * chars)) {
            LimitRefusals.READ_MEMORY.add();
            throw HttpError.of(
                    503, "Large answers of the registry fill their share of the heap until they are read; retry");
        }
        call.exchange().delivery().finished().whenComplete((state, failure) -> account.close());
    }

    private static long chars(JsonNode tree) {
        long chars = (long) VALUE_CHARS + (tree.isTextual() ? tree.textValue().length() : 0);
        for (JsonNode value : tree) {
            chars += chars(value);
        }
        return chars;
    }
}
