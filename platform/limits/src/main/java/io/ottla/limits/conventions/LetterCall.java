package io.ottla.limits.conventions;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Asks a share partition to redrive or to dismiss one of its dead letters. A call may be repeated.
 *
 * @param range ends with the letter's offset, and begins behind the share partition's last letter before it that is not handled
 * @param job the offset of the letter's job
 */
public record LetterCall(HandledLetters.Source source, HandledLetters.Range range, long job, LetterCall.Kind kind) {
    /** The own field of a ShareAcknowledge with such calls begins with this byte. */
    public static final byte TAG = 4;
    /** The most calls in one request. */
    public static final int MAX_CALLS = 1_000;

    private static final int BYTES = 5 * Long.BYTES + Integer.BYTES + 1;
    /** A stored job has so many bits for its letter's offset. */
    public static final int OFFSET_BITS = 48;

    /** What is asked. The order is that of the protocol's numbers. */
    public enum Kind {
        DISMISS,
        /** The letter has no copy of the job, so the log must still have it. */
        REDRIVE,
        REDRIVE_COPY
    }

    /** What has come of a call. The order is that of the protocol's numbers. */
    public enum Answer {
        DONE,
        /** An earlier call has redriven or dismissed the letter. */
        HANDLED_BEFORE,
        /** The queue has not finished the job at that offset. */
        UNFINISHED,
        /** Neither the log nor the letter has the job. */
        GONE,
        /** Too many redriven jobs are unfinished. */
        NO_ROOM,
        /** Too many letters that are not handled lie between handled ones. */
        TOO_MANY_GAPS;

        /** The own field of a response with these answers. */
        public static byte[] toBytes(List<Answer> answers) {
            byte[] bytes = new byte[answers.size()];
            ByteBuffer out = ByteBuffer.wrap(bytes);
            answers.forEach(answer -> out.put((byte) List.of(values()).indexOf(answer)));
            return bytes;
        }

        /** Reads that field. */
        public static List<Answer> read(ByteBuffer in) {
            return Stream.generate(() -> values()[in.get()])
                    .limit(in.remaining())
                    .toList();
        }
    }

    /** The own field of a request with these calls. */
    public static byte[] toBytes(List<LetterCall> calls) {
        byte[] bytes = new byte[1 + calls.size() * BYTES];
        ByteBuffer out = ByteBuffer.wrap(bytes).put(TAG);
        calls.forEach(call -> HandledLetters.put(out, call.source)
                .putLong(call.range.first())
                .putLong(call.range.last())
                .putLong(call.job)
                .put((byte) List.of(Kind.values()).indexOf(call.kind)));
        return bytes;
    }

    /** The calls behind the tag; empty if one is malformed, or if they are too many. */
    public static Optional<List<LetterCall>> read(ByteBuffer in) {
        if (in.remaining() % BYTES != 0 || in.remaining() > MAX_CALLS * BYTES) {
            return Optional.empty();
        }
        List<LetterCall> calls = new ArrayList<>();
        while (in.hasRemaining()) {
            HandledLetters.Source source = HandledLetters.source(in);
            var range = new HandledLetters.Range(in.getLong(), in.getLong());
            long job = in.getLong();
            int kind = in.get();
            if (range.first() < 0
                    || range.last() < range.first()
                    || range.last() >= 1L << OFFSET_BITS
                    || job < 0
                    || kind < 0
                    || kind >= Kind.values().length) {
                return Optional.empty();
            }
            calls.add(new LetterCall(source, range, job, Kind.values()[kind]));
        }
        return Optional.of(calls);
    }
}
