package io.ottla.limits.heap;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Safety rules P2 and P3. */
class HeapAccountTest {
    private static final long MIB = 1 << 20;
    private static final long HEAP = 1_024 * MIB;
    private static final Holder ALICE = new Holder(HeapShare.GROUPS, "User:alice");
    private static final Holder BOB = new Holder(HeapShare.GROUPS, "User:bob");
    private static final List<HeapShare> FILLED = List.of(
            HeapShare.GROUPS,
            HeapShare.TRANSACTIONAL_IDS,
            HeapShare.PRODUCERS,
            HeapShare.PARTITIONS,
            HeapShare.SCHEMAS);

    private final HeapAccount heap = new HeapAccount(HEAP);

    static LongStream seeds() {
        return LongStream.range(0, 20);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void teamsThatTakeAllTheyCanAreWarnedFirstAndLeaveRoomForANewcomer(long seed) {
        Random random = new Random(seed);
        List<Holder> greedy = new ArrayList<>();
        IntStream.range(0, 1 + random.nextInt(40))
                .forEach(team -> FILLED.forEach(share -> greedy.add(new Holder(share, "User:" + team))));
        while (!greedy.isEmpty()) {
            Holder holder = greedy.get(random.nextInt(greedy.size()));
            long bytes = 1 + random.nextInt(200_000);
            if (heap.admits(holder, bytes)) {
                heap.add(holder, bytes);
            } else {
                assertThat(heap.held() + bytes).isGreaterThan(HEAP / 8 * 5);
                assertThat(heap.isCrowded()).isTrue();
                greedy.remove(holder);
            }
        }

        assertThat(heap.held()).isLessThan(HEAP / 4 * 3);
        assertThat(heap.admits(BOB, MIB)).isTrue();
    }

    @Test
    void whatExistsIsRefusedAfterWhatIsNewAndDeletingHelpsAtOnce() {
        heap.add(ALICE, heap.limit() - heap.held());

        assertThat(heap.admits(ALICE, 1)).isFalse();
        assertThat(heap.recentRefusal()).contains("more groups of User:alice");
        assertThat(heap.admits(ALICE, 0)).isTrue();
        assertThat(heap.admitsGrowth(ALICE, 60 * MIB)).isTrue();
        assertThat(heap.admitsGrowth(ALICE, 70 * MIB)).isFalse();
        assertThat(heap.admits(new Holder(HeapShare.TRANSACTIONAL_IDS, ALICE.name()), MIB))
                .as("her other shares")
                .isTrue();

        heap.add(ALICE, -MIB);
        assertThat(heap.admits(ALICE, MIB)).isTrue();
    }

    @Test
    void aFailoverCountsForNewThingsButNotForLoading() {
        heap.add(ALICE, 400 * MIB);
        assertThat(heap.isCrowded()).isFalse();

        heap.add(new Holder(HeapShare.FAILOVER, "another node"), 400 * MIB);

        assertThat(heap.isCrowded()).isTrue();
        assertThat(heap.admits(ALICE, 1)).isFalse();
        assertThat(heap.admitsLoad(HeapShare.GROUPS, "a shard", 100 * MIB)).isTrue();
        assertThat(heap.largest(3)).containsExactly(new HeapAccount.Holding(ALICE, 400 * MIB));
    }

    @Test
    void aFullHeapStillLoadsSmallShardsAndTakesMembersOfSmallUsers() {
        heap.add(ALICE, HEAP / 4 * 3);

        assertThat(heap.admitsLoad(HeapShare.GROUPS, "a large shard", 20 * MIB)).isFalse();
        assertThat(heap.admitsLoad(HeapShare.GROUPS, "a small shard", MIB)).isTrue();
        assertThat(heap.admits(BOB, 1)).isFalse();
        assertThat(heap.admitsGrowth(BOB, MIB)).isTrue();
    }

    @Test
    void workGetsWhatTheHeldSharesAndOtherWorkLeaveButNeverNothing() {
        AtomicLong requests = new AtomicLong();
        AtomicLong records = new AtomicLong();
        var ofRequests = heap.work().meter(HeapShare.REQUESTS, 200 * MIB, requests, AtomicLong::get);
        var ofRecords = heap.work().meter(HeapShare.READ_RECORDS, 200 * MIB, records, AtomicLong::get);
        heap.add(ALICE, heap.limit() - heap.held());
        assertThat(ofRequests.limit()).isEqualTo(200 * MIB);

        requests.set(200 * MIB);
        assertThat(ofRecords.limit()).isEqualTo(56 * MIB);

        heap.add(BOB, 100 * MIB);
        assertThat(ofRecords.limit()).isEqualTo(25 * MIB);
        assertThat(ofRequests.allows(requests.get())).isFalse();
        assertThat(heap.used(HeapShare.REQUESTS)).isEqualTo(200 * MIB);
        assertThat(heap.limit(HeapShare.READ_RECORDS)).isEqualTo(25 * MIB + records.get());
    }

    @Test
    void aCacheGivesWayBeforeAnybodyIsRefused() {
        AtomicLong cache = new AtomicLong(64 * MIB);
        var meter =
                heap.work().cache(HeapShare.SCHEMA_CACHES, 64 * MIB, cache, AtomicLong::get, all -> all.set(8 * MIB));
        heap.tend();
        assertThat(cache).hasValue(64 * MIB);

        heap.add(ALICE, heap.limit() - heap.held() - MIB);
        heap.tend();

        assertThat(cache).hasValue(meter.limit());
        assertThat(heap.admits(ALICE, MIB)).isTrue();
    }

    @Test
    void aTallyIsRecountedUntilItIsClosedAndThenHoldsNothing() {
        long empty = heap.held();
        Tally tally = heap.tally(same -> same.set(Map.of(BOB, MIB)));
        Charge charge = new Charge(tally, ALICE);
        charge.set(5);
        heap.tend();
        assertThat(heap.largest(3)).containsExactly(new HeapAccount.Holding(BOB, MIB));

        tally.close();
        charge.set(7);
        heap.tend();

        assertThat(heap.held()).isEqualTo(empty);
    }

    @ParameterizedTest
    @CsvSource({
        "orders-3-17, orders*",
        "team07.payments, team07*",
        "job20270104, job*",
        "_schemas, _schemas*",
        "4711, *",
        "заказы-1, заказы*"
    })
    void theFirstWordStandsForAUserWhoHasNotLoggedIn(String name, String prefix) {
        assertThat(Holder.of(HeapShare.GROUPS, null, name).name()).isEqualTo(prefix);
        assertThat(Holder.of(HeapShare.GROUPS, "User:ANONYMOUS", name).name()).isEqualTo(prefix);
        assertThat(Holder.of(HeapShare.GROUPS, "User:bob", name)).isEqualTo(BOB);
    }

    @Test
    void randomNamesDoNotGetAHolderEach() {
        Random random = new Random(1);
        for (int group = 0; group < 10_000; group++) {
            String name = random.ints(12, 'a', 'z')
                    .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
                    .toString();
            heap.add(heap.holder(HeapShare.GROUPS, null, name), 1);
        }

        assertThat(heap.largest(Integer.MAX_VALUE)).hasSizeLessThan(2_100);
    }

    @Test
    void threadsThatAddAndReleaseAtOnceLoseNoByte() {
        HeapAccount account = new HeapAccount(1L << 30);
        long empty = account.held();
        Holder holder = new Holder(HeapShare.PRODUCERS, "orders");
        List<CompletableFuture<Void>> threads = Stream.generate(() -> CompletableFuture.runAsync(
                        () -> {
                            for (int i = 0; i < 200_000; i++) {
                                account.add(holder, 128);
                                account.add(holder, -128);
                            }
                            account.add(holder, 5);
                        },
                        task -> new Thread(task).start()))
                .limit(4)
                .toList();
        threads.forEach(CompletableFuture::join);

        assertThat(account.largest(9)).containsExactly(new HeapAccount.Holding(holder, 20));
        account.add(holder, -20);
        assertThat(account.largest(9)).isEmpty();
        assertThat(account.held()).isEqualTo(empty);
    }

    @ParameterizedTest
    @CsvSource({"PARTITIONS, alice%d", "PARTITIONS, alice%c%c%d", "PARTITIONS, %2$c%3$c%1$d", "PRODUCERS, alice-t%d"})
    void aUserWithoutALoginGainsNothingByInventingNames(HeapShare share, String form) {
        Random random = new Random(1);
        for (int thing = 0; thing < 10_000; thing++) {
            char[] letters = {(char) ('a' + random.nextInt(26)), (char) ('a' + random.nextInt(26))};
            String name = form.contains("%c")
                    ? form.formatted(letters[0], letters[1], thing % 1_000)
                    : form.formatted(thing % 1_000, letters[0], letters[1]);
            Holder holder = share == HeapShare.PRODUCERS ? new Holder(share, name) : Holder.of(share, null, name);
            if (heap.admits(holder, 90_000)) {
                heap.add(holder, 90_000);
            }
        }
        heap.add(new Holder(HeapShare.TRANSACTIONAL_IDS, "other*"), 10 * MIB);

        assertThat(heap.admits(new Holder(HeapShare.TRANSACTIONAL_IDS, "bob*"), 2 * MIB))
                .isTrue();
        if (form.startsWith("alice")) {
            assertThat(heap.admits(new Holder(share, "carol*"), 2 * MIB)).isTrue();
        }
    }

    @Test
    void aShareThatHoldsNextToNothingHasRoomHoweverFullTheHeapIs() {
        heap.add(new Holder(HeapShare.SCHEMAS, "alice*"), HEAP / 8 * 7);
        Holder registry = new Holder(HeapShare.PRODUCERS, "_schemas*");

        assertThat(heap.admits(registry, 128)).isTrue();
        assertThat(heap.admitsLoad(HeapShare.TRANSACTIONAL_IDS, "a shard", 1_000))
                .isTrue();
        heap.add(registry, 8 * MIB);
        assertThat(heap.admits(registry, 128)).isFalse();
    }

    @Test
    void aTeamWithATenthOfTheLargestGoesOnAfterThatIsRefused() {
        Holder carol = new Holder(HeapShare.GROUPS, "carol*");
        heap.add(new Holder(HeapShare.GROUPS, "alice*"), 400 * MIB);
        heap.add(carol, 40 * MIB);
        heap.add(new Holder(HeapShare.FAILOVER, "another node"), heap.limit() - heap.held());

        assertThat(heap.admits(new Holder(HeapShare.GROUPS, "alice*"), 1)).isFalse();
        assertThat(heap.admits(carol, MIB)).isTrue();
    }
}
