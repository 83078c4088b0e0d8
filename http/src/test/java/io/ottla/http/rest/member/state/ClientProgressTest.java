package io.ottla.http.rest.member.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.Test;

class ClientProgressTest {
    private static final TopicPartition PARTITION = new TopicPartition("orders", 0);

    /** A member with automatic commits on one endless partition. */
    private static final class Member {
        final ClientProgress progress = new ClientProgress(false);
        long position;
        long committed;
        long nanos;

        void seek(Map<TopicPartition, Long> offsets) {
            position = offsets.getOrDefault(PARTITION, position);
        }

        void commit() {
            committed = progress.given().committable().getOrDefault(PARTITION, committed);
            progress.committed(PARTITION, committed, false);
        }

        /** Returns the first offset of a list of ten, which leaves the node without a sign of trouble. */
        long list() {
            seek(progress.settle(() -> true));
            commit();
            long first = position;
            IntStream.range(0, 10).forEach(record -> progress.gaveOut(PARTITION, position++));
            progress.listed("token" + ++nanos, nanos);
            return first;
        }

        void resume(long next) {
            LastEvent event = new LastEvent(Map.of(PARTITION, next), Map.of());
            seek(progress.resumesBehind(event));
            seek(progress.settle(() -> true));
            commit();
            seek(progress.beginStream(Long.MAX_VALUE, event));
        }

        void stream(int records, long bytesEach) {
            for (int i = 0; i < records; i++) {
                commit();
                progress.gaveOut(PARTITION, position);
                progress.streamed(PARTITION, position++);
                progress.written(bytesEach, ++nanos, false);
            }
        }
    }

    @Test
    void aClientWithTokensGetsEachRecordOnceWhateverListsAreLost() {
        for (int seed = 0; seed < 200; seed++) {
            Random random = new Random(seed);
            Member member = new Member();
            String token = ClientProgress.NO_TOKEN;
            long received = 0;
            for (int read = 0; read < 50; read++) {
                member.progress.received(token);
                assertThat(member.list()).as("seed %d", seed).isEqualTo(received);
                assertThat(member.committed).isEqualTo(received);
                if (random.nextBoolean()) {
                    token = member.progress.token();
                    received += 10;
                }
            }
        }
    }

    @Test
    void aStreamResumesAtItsLastEventAlsoBehindAnAutomaticCommit() {
        int passed = 0;
        for (int seed = 0; seed < 200; seed++) {
            Random random = new Random(seed);
            Member member = new Member();
            long received = 0;
            for (int cut = 0; cut < 10; cut++) {
                member.resume(received);
                assertThat(member.position).as("seed %d", seed).isEqualTo(received);
                assertThat(member.committed).isEqualTo(received);
                int written = 1 + random.nextInt(100);
                member.stream(written, 1 << 20);
                received += random.nextInt(written + 1);
                passed += member.committed > received ? 1 : 0;
            }
        }
        assertThat(passed).isPositive();
    }

    @Test
    void aClientWhoseReadsAlwaysOverlapGetsEachListTwiceAndGoesOn() {
        Member member = new Member();

        assertThat(IntStream.range(0, 6).mapToLong(read -> {
                    member.seek(member.progress.nextReadArrivedAt(member.nanos - 1));
                    return member.list();
                }))
                .containsExactly(0L, 0L, 10L, 10L, 20L, 20L);
    }

    @Test
    void aReadAfterTheListTakesNothingBack() {
        Member member = new Member();
        member.list();

        assertThat(member.progress.nextReadArrivedAt(member.nanos + 1)).isEmpty();
        assertThat(member.list()).isEqualTo(10);
    }
}
