package io.ottla.records.codec;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.ottla.limits.fairness.LimitRefusals;
import java.io.IOException;
import java.io.Writer;

/** Counts the heap that decoded data takes, before it is taken. Throws {@link TooLargeData} beyond its {@link DecodeLimit}. One thread. */
public final class DecodedSize {
    /** What the parts of a tree take in bytes, beside the characters that the data itself holds. */
    static final int SCALAR = 24;

    static final int STRING = 64;
    static final int MEMBER = 40;
    static final int ARRAY = 96;
    static final int OBJECT = 160;

    private final long most;
    private long taken;

    DecodedSize(long most) {
        this.most = most;
    }

    /** Counts so many bytes. */
    public void take(long bytes) {
        boolean fitted = taken <= most;
        taken += bytes;
        if (taken > most) {
            if (fitted) {
                LimitRefusals.DECODED_SIZE.add();
            }
            throw new TooLargeData(most);
        }
    }

    /** Counts a text of so many characters. */
    public void takeText(long chars) {
        take(Character.BYTES * chars);
    }

    /** Counts the tree that this JSON would give, as far as it is well-formed. */
    public void takeTreeOf(byte[] json) {
        try (JsonParser parser = JsonData.parser(json)) {
            for (JsonToken token = parser.nextToken(); token != null; token = parser.nextToken()) {
                take(
                        switch (token) {
                            case START_OBJECT -> OBJECT;
                            case START_ARRAY -> ARRAY;
                            case END_OBJECT, END_ARRAY -> 0;
                            case FIELD_NAME -> MEMBER;
                            case VALUE_STRING, VALUE_NUMBER_FLOAT -> STRING;
                            default -> SCALAR;
                        });
            }
        } catch (IOException malformed) {
            // A tree ends at the same place.
            return;
        }
    }

    /** A writer that counts what it appends to the text. */
    Writer writingTo(StringBuilder text) {
        return new Writer() {
            @Override
            public void write(char[] chars, int from, int count) {
                takeText(count);
                text.append(chars, from, count);
            }

            @Override
            public void flush() {}

            @Override
            public void close() {}
        };
    }
}
