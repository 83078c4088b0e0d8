package io.ottla.http.rest.v3;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import akka.stream.scaladsl.Framing.FramingException;
import io.ottla.fuzz.FuzzTarget;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * The body of a produce stream. The first byte is the size of its chunks.
 *
 * <p>Findings: an exception other than {@link FramingException}; an object above the limit; objects that depend on the chunks.
 */
public final class JsonStreamTarget implements FuzzTarget {
    private static final int MAX_OBJECT_BYTES = 200;
    private static final String RECORDS = """
            [{"value": {"type": "JSON", "data": {"a": "} \\" {", "b": "\\\\"}}},
             {"key": {"data": "Köln 🙂"}}]
            {}
            """;

    private record Split(List<String> objects, boolean whole) {}

    @Override
    public List<byte[]> seeds() {
        return List.of(
                FuzzTarget.input(0, RECORDS.getBytes(UTF_8)),
                FuzzTarget.input(1, ("\uFEFF" + RECORDS).getBytes(UTF_8)),
                FuzzTarget.input(6, RECORDS.getBytes(UTF_16)));
    }

    @Override
    public boolean accepts(byte[] input) {
        byte[] body = FuzzTarget.content(input);
        Split atOnce = split(body, body.length);

        assertThat(split(body, 1 + FuzzTarget.choice(input))).isEqualTo(atOnce);
        assertThat(atOnce.objects()).allMatch(object -> object.length() <= MAX_OBJECT_BYTES);
        return atOnce.whole();
    }

    private static Split split(byte[] body, int chunkBytes) {
        JsonSplitter splitter = new JsonSplitter(MAX_OBJECT_BYTES);
        List<String> objects = new ArrayList<>();
        try {
            for (int from = 0; from < body.length; from += chunkBytes) {
                splitter.offer(Arrays.copyOfRange(body, from, Math.min(body.length, from + chunkBytes)));
                for (byte[] object = splitter.next(); object != null; object = splitter.next()) {
                    objects.add(new String(object, ISO_8859_1));
                }
            }
            return new Split(objects, !splitter.isInsideObject());
        } catch (FramingException refused) {
            return new Split(objects, false);
        }
    }
}
