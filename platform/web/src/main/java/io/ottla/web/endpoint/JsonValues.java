package io.ottla.web.endpoint;

import akka.util.ByteString;
import io.ottla.limits.heap.HeapShare;
import io.ottla.web.JsonStrings;

/** Bounds the tree that a JSON body would become, before it is parsed. Two bytes of text can take a hundred on the heap. */
final class JsonValues {
    static final int VALUE_BYTES = 128;

    /** The tree of one body may take as much as all waiting connections. */
    static final long MAX = HeapShare.HTTP_CONNECTIONS.bytes() / VALUE_BYTES;

    private JsonValues() {}

    /** Whether the text has more than so many values. It need not be valid JSON. */
    static boolean exceed(ByteString body, long max) {
        return body.size() > max && count(body, 1) > max;
    }

    /** The values in a text, of which an object counts as so many. */
    static long count(ByteString body, int perObject) {
        long values = 0;
        byte[] bytes = body.toArrayUnsafe();
        for (int at = 0; at < bytes.length; at++) {
            byte next = bytes[at];
            if (next == '"') {
                at = JsonStrings.nextQuoteOrEscape(bytes, at + 1);
                while (at < bytes.length && bytes[at] == '\\') {
                    at = JsonStrings.nextQuoteOrEscape(bytes, at + 2);
                }
            } else if (next == ',' || next == '[' || next == '{') {
                values += next == '{' ? perObject : 1;
            }
        }
        return values;
    }
}
