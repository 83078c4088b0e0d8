package io.ottla.schemas;

import com.google.protobuf.UnsafeByteOperations;

/** Tells UTF-8 from other bytes, and builds no string. */
public final class Utf8Bytes {
    private Utf8Bytes() {}

    /** Whether the bytes are well-formed UTF-8: without overlong forms and surrogates. */
    public static boolean areValid(byte[] bytes) {
        return UnsafeByteOperations.unsafeWrap(bytes).isValidUtf8();
    }
}
