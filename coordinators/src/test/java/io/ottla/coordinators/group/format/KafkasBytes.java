package io.ottla.coordinators.group.format;

import java.nio.ByteBuffer;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.MessageUtil;

/** Records as Kafka's generated classes write them. */
public final class KafkasBytes {
    private KafkasBytes() {}

    /** A key after its kind, or a value after its version. */
    public static byte[] of(int prefix, ApiMessage message) {
        ByteBuffer body = MessageUtil.toByteBufferAccessor(message, (short) 0).buffer();
        return ByteBuffer.allocate(Short.BYTES + body.remaining())
                .putShort((short) prefix)
                .put(body)
                .array();
    }
}
