package io.ottla.records.exchange;

import com.fasterxml.jackson.databind.node.ArrayNode;
import io.ottla.records.Payload;
import io.ottla.records.ShownRecord;
import io.ottla.records.codec.JsonData;
import java.time.Instant;
import java.util.Iterator;
import java.util.regex.Pattern;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.header.Header;
import org.jspecify.annotations.Nullable;

/** Decoded records as CSV (RFC 4180). Null is an empty field without quotes. */
public final class Csv {
    /** The names of the columns, with the line's end. */
    public static final String HEADING = "topic,partition,offset,timestamp,key,value,headers\r\n";

    private static final Pattern FORMULA =
            Pattern.compile("[\\t\\r\\n]|[\\s\\p{Z}\\p{C}]*+[-=+@\\uFF1D\\uFF0B\\uFF0D\\uFF20]");
    private static final Pattern NUMBER = Pattern.compile("-\\d++(\\.\\d++)?+([eE]-?\\d++)?+");

    private Csv() {}

    /** The row of a record, with its end. The headers are one JSON list. */
    public static String row(ConsumerRecord<byte[], byte[]> record, ShownRecord shown) {
        ArrayNode headers = JsonData.NODES.arrayNode();
        Iterator<Header> written = record.headers().iterator();
        shown.headers()
                .forEach(header -> headers.addObject()
                        .put("key", header.name())
                        .put("value", text(header.value(), written.next().value())));
        return String.join(
                        ",",
                        field(record.topic()),
                        Integer.toString(record.partition()),
                        Long.toString(record.offset()),
                        Instant.ofEpochMilli(record.timestamp()).toString(),
                        field(text(shown.key(), record.key())),
                        field(text(shown.value(), record.value())),
                        field(headers.isEmpty() ? null : JsonData.text(headers)))
                + "\r\n";
    }

    private static @Nullable String text(@Nullable Payload payload, byte @Nullable [] bytes) {
        return payload == null || bytes == null ? null : payload.wholeText(bytes);
    }

    /** An apostrophe keeps a spreadsheet from running text as a formula. */
    private static String field(@Nullable String text) {
        if (text == null) {
            return "";
        }
        boolean formula =
                FORMULA.matcher(text).lookingAt() && !NUMBER.matcher(text).matches();
        return (formula ? "\"'" : "\"") + text.replace("\"", "\"\"") + '"';
    }
}
