package org.apache.kafka.streams.errors;

import java.util.List;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.Configurable;

/** Decides what happens to a result that cannot be serialized or sent. */
@SuppressWarnings("rawtypes") // The published signatures have raw types.
public interface ProductionExceptionHandler extends Configurable {
    @Deprecated
    default ProductionExceptionHandlerResponse handle(ProducerRecord<byte[], byte[]> record, Exception exception) {
        throw new UnsupportedOperationException("Implement handleError");
    }

    @Deprecated
    default ProductionExceptionHandlerResponse handle(
            ErrorHandlerContext context, ProducerRecord<byte[], byte[]> record, Exception exception) {
        return handle(record, exception);
    }

    default Response handleError(
            ErrorHandlerContext context, ProducerRecord<byte[], byte[]> record, Exception exception) {
        return Response.of(handle(context, record, exception));
    }

    @Deprecated
    default ProductionExceptionHandlerResponse handleSerializationException(
            ProducerRecord record, Exception exception) {
        return ProductionExceptionHandlerResponse.FAIL;
    }

    @Deprecated
    default ProductionExceptionHandlerResponse handleSerializationException(
            ErrorHandlerContext context,
            ProducerRecord record,
            Exception exception,
            SerializationExceptionOrigin origin) {
        return handleSerializationException(record, exception);
    }

    default Response handleSerializationError(
            ErrorHandlerContext context,
            ProducerRecord record,
            Exception exception,
            SerializationExceptionOrigin origin) {
        return Response.of(handleSerializationException(context, record, exception, origin));
    }

    /** The part of the record that could not be serialized. */
    enum SerializationExceptionOrigin {
        KEY,
        VALUE
    }

    /** The answer of the deprecated methods. */
    @Deprecated
    enum ProductionExceptionHandlerResponse {
        CONTINUE(0),
        FAIL(1),
        RETRY(2);
        public final String name;
        public final int id;

        ProductionExceptionHandlerResponse(int id) {
            this.id = id;
            this.name = name();
        }
    }

    /** What the task does next. */
    enum Result {
        RESUME(0),
        FAIL(1),
        RETRY(2);
        public final String name;
        public final int id;

        Result(int id) {
            this.id = id;
            this.name = name();
        }
    }

    /** A decision, with the records to send to a dead-letter topic. */
    class Response {
        private final Result result;
        private final List<ProducerRecord<byte[], byte[]>> deadLetters;

        private Response(Result result, List<ProducerRecord<byte[], byte[]>> deadLetters) {
            this.result = result;
            this.deadLetters = deadLetters == null ? List.of() : List.copyOf(deadLetters);
        }

        private static Response of(ProductionExceptionHandlerResponse answer) {
            return switch (answer) {
                case CONTINUE -> resume();
                case FAIL -> fail();
                case RETRY -> retry();
            };
        }

        public static Response fail() {
            return fail(List.of());
        }

        public static Response fail(List<ProducerRecord<byte[], byte[]>> deadLetters) {
            return new Response(Result.FAIL, deadLetters);
        }

        public static Response resume() {
            return resume(List.of());
        }

        public static Response resume(List<ProducerRecord<byte[], byte[]>> deadLetters) {
            return new Response(Result.RESUME, deadLetters);
        }

        public static Response retry() {
            return new Response(Result.RETRY, List.of());
        }

        public Result result() {
            return result;
        }

        public List<ProducerRecord<byte[], byte[]>> deadLetterQueueRecords() {
            return deadLetters;
        }
    }
}
