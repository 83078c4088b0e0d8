package io.ottla.protocol.sasl;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;

/**
 * Finds the encrypted authenticator in a Kerberos client's first token (RFC 4121, 4.1; RFC 4120, 5.5.1). It identifies a login,
 * because it is the only part that is new each time and that nobody can change without the session key.
 */
final class Authenticators {
    private static final int INITIAL_TOKEN = 0x60;
    private static final int OBJECT_ID = 0x06;
    private static final int AP_REQUEST = 0x6e;
    private static final int SEQUENCE = 0x30;
    private static final int OCTETS = 0x04;
    private static final int FIELD = 0xa0;
    private static final int AUTHENTICATOR_FIELD = 4;
    private static final int LONG_FORM = 0x80;
    private static final int MAX_LENGTH_BYTES = 3;

    private Authenticators() {}

    /** The authenticator's ciphertext. Every encoding that another parser might read differently is refused. */
    static ByteBuffer ciphertext(byte[] token) throws LoginFailure {
        try {
            ByteBuffer wrapped = take(ByteBuffer.wrap(token), INITIAL_TOKEN);
            take(wrapped, OBJECT_ID);
            wrapped.getShort(); // The kind of token.
            ByteBuffer request = take(take(wrapped, AP_REQUEST), SEQUENCE);
            for (int field = 0; field < AUTHENTICATOR_FIELD; field++) {
                take(request, FIELD + field);
            }
            ByteBuffer encrypted = take(take(request, FIELD + AUTHENTICATOR_FIELD), SEQUENCE);
            take(encrypted, FIELD); // The type of encryption.
            if (Byte.toUnsignedInt(encrypted.duplicate().get()) == FIELD + 1) {
                take(encrypted, FIELD + 1); // The key's version.
            }
            return take(take(encrypted, FIELD + 2), OCTETS);
        } catch (BufferUnderflowException cut) {
            throw malformed();
        }
    }

    /** Passes the next element, and returns its content. */
    private static ByteBuffer take(ByteBuffer from, int tag) throws LoginFailure {
        if (Byte.toUnsignedInt(from.get()) != tag) {
            throw malformed();
        }
        int length = length(from);
        if (length > from.remaining()) {
            throw malformed();
        }
        ByteBuffer content = from.slice(from.position(), length);
        from.position(from.position() + length);
        return content;
    }

    private static int length(ByteBuffer from) throws LoginFailure {
        int first = Byte.toUnsignedInt(from.get());
        if (first < LONG_FORM) {
            return first;
        }
        if (first == LONG_FORM || first > LONG_FORM + MAX_LENGTH_BYTES) {
            throw malformed();
        }
        int length = 0;
        for (int index = LONG_FORM; index < first; index++) {
            length = length << Byte.SIZE | Byte.toUnsignedInt(from.get());
        }
        return length;
    }

    private static LoginFailure malformed() {
        return new LoginFailure("the Kerberos token is not encoded as DER");
    }
}
