package io.ottla.web;

import akka.util.ByteString;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds where the heads and bodies of one connection's requests end (RFC 9112). It keeps only the start of the current line.
 * It stops at anything that Akka's parser might frame differently, because a head that passed for a body would be unbounded.
 */
final class RequestFraming {
    /** A stream's position may be both in the query and in {@code Last-Event-ID}. 64 KiB remain for other headers. */
    static final int MAX_HEAD_BYTES = 2 * Admission.MAX_POSITION_CHARS + (64 << 10);

    /** Of a chunk's size line, and of all trailers. The parser holds these outside the {@link HeadBudget}. */
    static final int MAX_TRAILER_BYTES = HeadBudget.FREE_BYTES;

    private static final int KEPT_LINE_CHARS = 64;
    private static final Pattern LENGTH = Pattern.compile("content-length:[ \t]*(\\d{1,18})[ \t]*\r?");
    private static final Pattern CHUNKED = Pattern.compile("transfer-encoding:[ \t]*chunked[ \t]*\r?");
    private static final Pattern CHUNK_SIZE = Pattern.compile("0*(\\p{XDigit}{1,15})[ \t]*(;.*|\r)?", Pattern.DOTALL);

    /** What the bytes of one {@link #read} are. After any of the last five, nothing more may be read. */
    enum Part {
        /** Line ends between two requests. */
        GAP,
        UNFINISHED_HEAD,
        END_OF_HEAD,
        /** Content of a known length, or trailers. */
        BODY,
        /** Some or all of a chunk's data. */
        CHUNK_DATA,
        /** The size line or the line end around a chunk's data. */
        CHUNK_FRAME,
        /** The size line of the last chunk, which is empty. */
        LAST_CHUNK,
        /** Not HTTP, or a broken chunk. */
        MALFORMED,
        HEAD_TOO_LONG,
        TOO_MANY_ITEMS,
        TRAILER_TOO_LONG,
        UNCLEAR_LENGTH
    }

    private enum State {
        METHOD,
        HEADERS,
        CONTENT,
        CHUNK_SIZE,
        CHUNK,
        CHUNK_END,
        TRAILERS
    }

    private final StringBuilder line = new StringBuilder();
    private final HeadWeight weight = new HeadWeight();
    private State state = State.METHOD;
    private int position;
    /** Bytes of the current head, chunk line or trailers. */
    private int size;

    private byte previous;
    private long remaining;
    private boolean hasLength;
    private boolean chunked;
    private boolean afterLength;

    /** The index behind the bytes of the last {@link #read}. */
    int position() {
        return position;
    }

    /** The heap that the parser takes for the heads so far, besides their bytes. */
    long parserBytes() {
        return weight.bytes();
    }

    /** Reads from this index, which must exist, to the end of the data or of the current part. */
    Part read(ByteString data, int from) {
        position = from;
        if (state == State.CONTENT || state == State.CHUNK) {
            int taken = (int) Math.min(remaining, data.size() - from);
            position += taken;
            remaining -= taken;
            Part part = state == State.CHUNK ? Part.CHUNK_DATA : Part.BODY;
            return remaining > 0 ? part : enter(state == State.CHUNK ? State.CHUNK_END : State.METHOD, part);
        }
        if (state == State.METHOD && size == 0 && isLineEnd(data.apply(from))) {
            while (position < data.size() && isLineEnd(data.apply(position))) {
                position++;
            }
            return Part.GAP;
        }
        return state == State.METHOD || state == State.HEADERS ? readHead(data) : readChunkLine(data);
    }

    private Part readHead(ByteString data) {
        while (position < data.size()) {
            byte next = data.apply(position++);
            if (++size > MAX_HEAD_BYTES) {
                return Part.HEAD_TOO_LONG;
            }
            if (!weight.read(next)) {
                return Part.TOO_MANY_ITEMS;
            }
            if (state == State.METHOD && next == ' ') {
                state = State.HEADERS;
            } else if (state == State.METHOD && (next < 'A' || next > 'Z')) {
                return Part.MALFORMED;
            }
            if (next != '\n') {
                keep(next);
            } else if (isBlankLine()) {
                return endHead();
            } else if (!endHeader()) {
                return Part.UNCLEAR_LENGTH;
            }
        }
        return Part.UNFINISHED_HEAD;
    }

    /** Returns false if the line leaves the length of the body in doubt. */
    private boolean endHeader() {
        char first = Character.toLowerCase(line.charAt(0));
        boolean continuesLength = afterLength && (first == ' ' || first == '\t');
        String text = first == 'c' || first == 't' ? line.toString().toLowerCase(Locale.ROOT) : "";
        line.setLength(0);
        afterLength = text.startsWith("content-length:") || text.startsWith("transfer-encoding:");
        if (!afterLength) {
            return !continuesLength;
        }
        if (text.length() == KEPT_LINE_CHARS || chunked) {
            return false;
        }
        Matcher length = LENGTH.matcher(text);
        if (!length.matches()) {
            chunked = !hasLength && CHUNKED.matcher(text).matches();
            return chunked;
        }
        long bytes = Long.parseLong(length.group(1));
        boolean agrees = !hasLength || bytes == remaining;
        hasLength = true;
        remaining = bytes;
        return agrees;
    }

    private Part endHead() {
        weight.endHead();
        State next = chunked ? State.CHUNK_SIZE : remaining > 0 ? State.CONTENT : State.METHOD;
        chunked = false;
        hasLength = false;
        afterLength = false;
        return enter(next, Part.END_OF_HEAD);
    }

    private Part readChunkLine(ByteString data) {
        while (position < data.size()) {
            byte next = data.apply(position++);
            if (++size > MAX_TRAILER_BYTES) {
                return Part.TRAILER_TOO_LONG;
            }
            if (next == '\n') {
                return endChunkLine();
            }
            keep(next);
        }
        return state == State.TRAILERS ? Part.BODY : Part.CHUNK_FRAME;
    }

    private Part endChunkLine() {
        if (state == State.CHUNK_END) {
            return isBlankLine() ? enter(State.CHUNK_SIZE, Part.CHUNK_FRAME) : Part.MALFORMED;
        }
        if (state == State.TRAILERS) {
            boolean last = isBlankLine();
            line.setLength(0);
            return last ? enter(State.METHOD, Part.BODY) : Part.BODY;
        }
        Matcher chunk = CHUNK_SIZE.matcher(line);
        // Parsers disagree on whether a line feed alone ends an extension.
        if (!chunk.matches() || (previous != '\r' && chunk.group(2) != null)) {
            return Part.MALFORMED;
        }
        remaining = Long.parseLong(chunk.group(1), 16);
        return remaining > 0 ? enter(State.CHUNK, Part.CHUNK_FRAME) : enter(State.TRAILERS, Part.LAST_CHUNK);
    }

    private Part enter(State next, Part read) {
        state = next;
        size = 0;
        line.setLength(0);
        return read;
    }

    private void keep(byte next) {
        previous = next;
        if (line.length() < KEPT_LINE_CHARS) {
            line.append((char) (next & 0xff));
        }
    }

    private boolean isBlankLine() {
        return line.isEmpty() || (line.length() == 1 && previous == '\r');
    }

    private static boolean isLineEnd(byte next) {
        return next == '\r' || next == '\n';
    }
}
