package io.ottla.tier.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.tier.store.StoreException.Kind;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What every store does. Each test uses a folder of its own, so a subclass may give the same store to all. */
public abstract class ObjectStoreContract {
    private static final int PIECE_BYTES = 64 << 20;
    private static final int THREADS = 50;

    private String folder;
    private String key;

    @BeforeEach
    void chooseAFolder() {
        folder = UUID.randomUUID().toString();
        key = folder + "/0/d/00000000000000000001-0-abc.0.log";
    }

    /** The store under test. */
    protected abstract ObjectStore store();

    @Test
    void returnsWhatWasPutAndForgetsWhatWasDeleted() throws IOException {
        store().put(key, Content.of(new byte[] {1, 2, 3}));
        store().put(key, Content.of(new byte[] {1, 2, 3}));
        store().put(folder + "/deleted", Content.of(new byte[0]));

        assertThat(read(key)).containsExactly(1, 2, 3);
        assertThat(read(folder + "/deleted")).isEmpty();
        assertThat(list(folder))
                .containsExactlyInAnyOrder(new StoredObject(key, 3), new StoredObject(folder + "/deleted", 0));

        store().delete(key);
        store().delete(key);

        assertFails(Kind.MISSING, () -> read(key));
        assertFails(Kind.MISSING, () -> read(key, 1, 1));
        assertThat(list(folder)).containsExactly(new StoredObject(folder + "/deleted", 0));
    }

    @Test
    void streamsAWholePiece() throws IOException {
        Generated piece = new Generated(PIECE_BYTES);
        store().put(key, piece);

        assertThat(piece.open).hasValue(0);
        Compared whole = new Compared(0);
        store().get(key, whole);
        assertThat(whole.position).isEqualTo(PIECE_BYTES);
        Compared chunks = new Compared(40_000_001);
        store().get(key, 40_000_001, 16 << 20, chunks);
        assertThat(chunks.position).isEqualTo(40_000_001 + (16 << 20));
        store().delete(key);
    }

    @Test
    void readsExactlyTheRangeOrFails() throws IOException {
        store().put(key, Content.of(new byte[] {0, 1, 2, 3, 4}));

        assertThat(read(key, 0, 5)).containsExactly(0, 1, 2, 3, 4);
        assertThat(read(key, 0, 1)).containsExactly(0);
        assertThat(read(key, 2, 2)).containsExactly(2, 3);
        assertThat(read(key, 4, 1)).containsExactly(4);
        assertThat(read(key, 2, 0)).isEmpty();
        assertFails(Kind.DAMAGED, () -> read(key, 0, 6));
        assertFails(Kind.DAMAGED, () -> read(key, 3, 3));
        assertFails(Kind.DAMAGED, () -> read(key, 5, 1));
        assertFails(Kind.DAMAGED, () -> read(key, 50, 1));
    }

    @Test
    void listsMoreThanAPageThatManyThreadsHaveWritten() throws Exception {
        List<String> names = IntStream.range(0, 1_020).mapToObj(String::valueOf).toList();
        store().put(folder + "/0/m", Content.of(new byte[2]));
        ExecutorService threads = Executors.newFixedThreadPool(THREADS);
        try {
            List<Future<?>> puts = new ArrayList<>();
            for (String name : names.subList(1, names.size())) {
                puts.add(threads.submit(() -> {
                    store().put(folder + "/" + name + "/m", Content.of(new byte[2]));
                    return null;
                }));
            }
            for (Future<?> put : puts) {
                put.get();
            }
        } finally {
            threads.shutdown();
        }

        assertThat(list(folder).stream().map(StoredObject::key).sorted())
                .containsExactlyElementsOf(names.stream()
                        .map(name -> folder + "/" + name + "/m")
                        .sorted()
                        .toList());
        assertThat(store().folders(folder).stream().sorted())
                .containsExactlyElementsOf(names.stream().sorted().toList());
    }

    @Test
    void aFolderIsNotTheStartOfAName() throws IOException {
        for (String name : List.of("1/m/a", "1/d/b", "1/c", "10/m/a")) {
            store().put(folder + "/" + name, Content.of(new byte[1]));
        }

        assertThat(list(folder + "/1"))
                .extracting(StoredObject::key)
                .containsExactlyInAnyOrder(folder + "/1/m/a", folder + "/1/d/b", folder + "/1/c");
        assertThat(store().folders(folder + "/1")).containsExactlyInAnyOrder("m", "d");
        assertThat(store().folders("")).contains(folder);
        assertThat(list(folder + "/2")).isEmpty();
        assertThat(store().folders(folder + "/2")).isEmpty();
    }

    @Test
    void refusesKeysThatLeaveTheStore() {
        for (String outside : List.of("../other", "a/../../other", "/other", "")) {
            assertFails(Kind.DAMAGED, () -> read(outside));
            assertFails(Kind.DAMAGED, () -> store().put(outside, Content.of(new byte[1])));
            assertFails(Kind.DAMAGED, () -> store().delete(outside));
        }
    }

    @Test
    void passesOnWhatTheCallerThrows() throws IOException {
        IOException thrown = new IOException("the caller's disk");
        Generated failing = new Generated(1 << 20) {
            @Override
            void reached(long position) throws IOException {
                if (position > 500_000) {
                    throw thrown;
                }
            }
        };
        assertThatThrownBy(() -> store().put(key, failing)).isSameAs(thrown);
        assertThat(failing.open).hasValue(0);
        assertThat(list(folder)).isEmpty();

        store().put(key, new Generated(1 << 20));
        assertThatThrownBy(() -> store().get(key, new OutputStream() {
                    @Override
                    public void write(int value) throws IOException {
                        throw thrown;
                    }
                }))
                .isSameAs(thrown);
        assertThat(read(key)).hasSize(1 << 20);
    }

    @Test
    void storesNothingOfContentThatEndsEarly() throws IOException {
        assertThatThrownBy(() -> store().put(key, new Generated(10) {
                    @Override
                    public long length() {
                        return 11;
                    }
                }))
                .hasMessage("the content has 10 bytes, not 11");
        assertThat(list(folder)).isEmpty();
    }

    /** Asserts a failure of this kind, whose message has all these parts. */
    protected static void assertFails(Kind kind, ThrowingCallable call, String... parts) {
        assertThatThrownBy(call).isInstanceOfSatisfying(StoreException.class, failure -> {
            assertThat(failure.kind()).as(failure.getMessage()).isEqualTo(kind);
            Stream.of(parts).forEach(part -> assertThat(failure).hasMessageContaining(part));
        });
    }

    private byte[] read(String name) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        store().get(name, bytes);
        return bytes.toByteArray();
    }

    private byte[] read(String name, long position, long length) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        store().get(name, position, length, bytes);
        return bytes.toByteArray();
    }

    private List<StoredObject> list(String name) throws IOException {
        List<StoredObject> found = new ArrayList<>();
        store().list(name, found::add);
        return found;
    }

    private static byte byteAt(long position) {
        return (byte) ((position * 0x9E3779B97F4A7C15L) >>> 56);
    }

    /** Content that takes no memory, and counts its open streams. */
    private static class Generated implements Content {
        final AtomicInteger open = new AtomicInteger();
        private final long bytes;

        Generated(long bytes) {
            this.bytes = bytes;
        }

        void reached(long position) throws IOException {}

        @Override
        public long length() {
            return bytes;
        }

        @Override
        public InputStream open() {
            open.incrementAndGet();
            return new InputStream() {
                private long position;

                @Override
                public int read() {
                    return position < bytes ? byteAt(position++) & 0xff : -1;
                }

                @Override
                public int read(byte[] buffer, int offset, int length) throws IOException {
                    reached(position);
                    int count = (int) Math.min(length, bytes - position);
                    for (int i = 0; i < count; i++) {
                        buffer[offset + i] = byteAt(position++);
                    }
                    return count == 0 && length > 0 ? -1 : count;
                }

                @Override
                public void close() {
                    open.decrementAndGet();
                }
            };
        }
    }

    private static final class Compared extends OutputStream {
        long position;

        Compared(long position) {
            this.position = position;
        }

        @Override
        public void write(int value) {
            if ((byte) value != byteAt(position++)) {
                throw new AssertionError("a wrong byte at " + (position - 1));
            }
        }
    }

    @Test
    void deletesMoreKeysAtOnceThanOneRequestTakes() throws IOException {
        List<String> keys =
                IntStream.range(0, 1_100).mapToObj(number -> "bulk/" + number).toList();
        for (String key : List.of("bulk/0", "bulk/999", "bulk/1099", "bulk/stays")) {
            store().put(key, Content.of(new byte[1]));
        }

        store().deleteAll(keys);

        List<String> left = new ArrayList<>();
        store().list("bulk", object -> left.add(object.key()));
        assertThat(left).containsExactly("bulk/stays");
    }
}
