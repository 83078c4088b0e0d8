package io.ottla.http.rest.stream;

import static java.nio.charset.StandardCharsets.US_ASCII;

import akka.NotUsed;
import akka.stream.javadsl.Source;
import akka.util.ByteString;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.ottla.http.rest.format.ChosenFormats;
import io.ottla.http.rest.format.JsonBuffer;
import io.ottla.http.rest.format.RecordOutput;
import io.ottla.http.rest.format.SharedRecord;
import io.ottla.http.rest.stream.feed.Batch;
import io.ottla.http.rest.stream.position.Gap;
import io.ottla.http.rest.stream.position.Position;
import io.ottla.http.rest.stream.position.PositionWriter;
import io.ottla.http.rest.stream.position.TopicBounds;
import io.ottla.web.Json;
import io.ottla.web.endpoint.HttpError;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Turns what one topic stream gets into its chunks, or into its messages. Each element carries the position behind itself, so a
 * client that is cut anywhere resumes after the last element that it has whole. One batch at a time.
 */
final class TopicFrames {
    private static final int GAP = 41001;
    private static final int MAX_EXPECTED_BYTES = 1 << 20;
    private static final int FRAME_BYTES = 160;
    private static final byte[] ID = "id: ".getBytes(US_ASCII);
    private static final byte[] DATA = "\ndata: ".getBytes(US_ASCII);
    private static final byte[] END_OF_EVENT = "\n\n".getBytes(US_ASCII);
    private static final byte[] END_OF_LINE = "\n".getBytes(US_ASCII);
    private static final byte[] POSITION = ",\"position\":\"".getBytes(US_ASCII);
    private static final byte[] END_OF_POSITION = "\"}".getBytes(US_ASCII);

    /** An EventSource opens a stream again that has ended. It waits this long, which is the most that browsers take. */
    private static final ByteString NO_RETRY = ByteString.fromString("retry: " + Integer.MAX_VALUE + "\n\n");

    private final StreamKind kind;
    private final boolean notices;
    private final ChosenFormats format;
    private final Position position;
    private final PositionWriter positions = new PositionWriter();
    private final TopicBounds bounds;
    private final boolean isLive;
    private final long openedSeconds = nowSeconds();
    private long left;
    private Optional<HttpError> failure = Optional.empty();

    /**
     * @param notices whether the client has asked for elements other than records
     * @param position where the stream begins; it is changed
     * @param bounds as they were when the stream opened
     * @param isLive whether the stream has no end of its own
     */
    TopicFrames(
            StreamKind kind,
            boolean notices,
            ChosenFormats format,
            Position position,
            TopicBounds bounds,
            long limit,
            boolean isLive) {
        this.isLive = isLive;
        this.bounds = bounds;
        this.kind = kind;
        this.notices = notices;
        this.format = format;
        this.position = position;
        this.left = limit;
    }

    /** @throws HttpError with 410 for a gap of which the stream cannot tell */
    List<ByteString> opening(Optional<Gap> gap) {
        if (gap.isPresent() && !kind.tellsGaps(notices)) {
            throw untold(gap.get());
        }
        return gap.isPresent() ? List.of(notice(gap.get())) : progress();
    }

    List<ByteString> of(Batch batch) {
        List<SharedRecord> records =
                batch.records().subList(0, (int) Math.min(left, batch.records().size()));
        left -= records.size();
        boolean whole = records.size() == batch.records().size();
        List<ByteString> frames = new ArrayList<>();
        batch.epochs().forEach(position::setEpoch);
        if (!records.isEmpty()) {
            render(records, whole ? Optional.of(batch) : Optional.empty(), frames);
        } else {
            pass(batch);
            frames.addAll(batch.gap().isEmpty() ? progress() : List.of());
        }
        if (left > 0 && batch.gap().isPresent()) {
            Gap gap = batch.gap().get();
            gap.moves().forEach(move -> position.set(move.partition(), move.nextOffset()));
            if (gap.cause() == Gap.Cause.DELETIONS_EXPIRED) {
                position.setWholeAt(nowSeconds());
            }
            if (kind.tellsGaps(notices)) {
                frames.add(notice(gap));
            } else {
                failure = Optional.of(untold(gap));
            }
        }
        return frames;
    }

    /** Whether no batch may follow. */
    boolean hasEnded() {
        return left == 0 || failure.isPresent();
    }

    /**
     * What follows the last batch.
     *
     * @return fails if a gap has ended the stream
     */
    Source<ByteString, NotUsed> closing() {
        if (failure.isPresent()) {
            return Source.failed(failure.get());
        }
        List<ByteString> frames = new ArrayList<>();
        boolean complete = left == 0 || !isLive;
        if (complete && notices) {
            frames.add(notice("end", Json.object().put("end", true)));
        }
        if (complete && kind == StreamKind.EVENTS) {
            frames.add(NO_RETRY);
        }
        return Source.from(frames);
    }

    private void render(List<SharedRecord> records, Optional<Batch> ended, List<ByteString> frames) {
        int each = kind == StreamKind.SOCKET ? 1 : records.size();
        for (int from = 0; from < records.size(); from += each) {
            JsonBuffer json = new JsonBuffer(expectedBytes(records.subList(from, from + each)));
            RecordOutput output = new RecordOutput(json);
            for (int index = from; index < from + each; index++) {
                SharedRecord shared = records.get(index);
                position.set(shared.record().partition(), shared.record().offset() + 1);
                if (index == records.size() - 1) {
                    ended.ifPresent(this::pass);
                }
                write(shared, output, json);
            }
            frames.add(json.result());
        }
    }

    private void write(SharedRecord shared, RecordOutput output, JsonBuffer json) {
        if (kind == StreamKind.EVENTS) {
            positions.append(position, json.raw(ID));
            json.raw(DATA);
        }
        output.write(format, shared);
        if (kind == StreamKind.EVENTS) {
            json.raw(END_OF_EVENT);
            return;
        }
        if (notices) {
            positions.append(position, json.reopen().raw(POSITION));
            json.raw(END_OF_POSITION);
        }
        if (kind == StreamKind.LINES) {
            json.raw(END_OF_LINE);
        }
    }

    private static int expectedBytes(List<SharedRecord> records) {
        long bytes = 0;
        for (SharedRecord record : records) {
            bytes += FRAME_BYTES + record.bytes() + record.bytes() / 3;
        }
        return (int) Math.min(bytes, MAX_EXPECTED_BYTES);
    }

    /** Takes what follows the last record of a batch. */
    private void pass(Batch batch) {
        batch.passed()
                .forEach((partition, next) -> position.set(
                        partition, Math.max(next, position.offset(partition).orElse(0))));
        long wholeAt = position.wholeAtSeconds();
        if (wholeAt > 0 && batch.isAtEnd()) {
            position.setWholeAt(nowSeconds());
        } else if (wholeAt > 0 && wholeAt < openedSeconds && hasPassedItsFirstEnds()) {
            position.setWholeAt(openedSeconds);
        }
    }

    private boolean hasPassedItsFirstEnds() {
        return bounds.partitions().entrySet().stream()
                .allMatch(one -> position.offset(one.getKey()).orElse(0)
                        >= one.getValue().readable());
    }

    static long nowSeconds() {
        return System.currentTimeMillis() / 1_000;
    }

    private List<ByteString> progress() {
        if (notices) {
            return List.of(notice("position", Json.object()));
        }
        return kind == StreamKind.EVENTS ? List.of(StreamKind.idAlone(positions.text(position))) : List.of();
    }

    private ByteString notice(Gap gap) {
        ObjectNode content = Json.object();
        ArrayNode partitions = content.putObject("gap")
                .put("message", gap.message())
                .put("cause", gap.cause().name())
                .putArray("partitions");
        gap.moves()
                .forEach(move -> partitions
                        .addObject()
                        .put("partition_id", move.partition())
                        .put("offset", move.offset())
                        .put("next_offset", move.nextOffset()));
        return notice("gap", content);
    }

    private ByteString notice(String name, ObjectNode content) {
        String text = positions.text(position);
        return kind.notice(name, Optional.of(text), content.put("position", text));
    }

    private static HttpError untold(Gap gap) {
        return HttpError.coded(GAP, gap.message() + ". Add notices=true to be told of gaps and to read on");
    }
}
