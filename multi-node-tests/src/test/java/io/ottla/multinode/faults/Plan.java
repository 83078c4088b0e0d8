package io.ottla.multinode.faults;

import io.ottla.multinode.faults.Round.Aim;
import io.ottla.multinode.faults.Round.Strike;
import io.ottla.multinode.harness.Form;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Properties;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * What a run does.
 *
 * @param nodes how many the cluster has
 * @param chapters one after the other, on the same cluster
 * @param command the line that repeats the run
 */
record Plan(int nodes, List<Chapter> chapters, String command) {
    /** CI has time for one act of each family. */
    private static final String SHORT_ACTS =
            "fill-all-disks,pause-all,hang-data@controller,cut-off@controller,remove-segment@controller,replace-machine";

    private static final String ACTS_ON_PARTS = Form.of(
            "power-off-all",
            "kill,roll,pause,replace-disk,kill@controller,kill-all,power-off-all,stop-store,cut-store,elect-uncleanly");
    private static final String ACTS_ON_PIPELINE = Form.of(
            "kill@controller",
            "kill,roll,pause,cut-off,kill@controller,hang-data,replace-disk,cut-pair,pause-all,kill-all");

    /** None of them loses an acknowledged record. */
    private static final String ACTS_ON_STREAMS = "kill,kill@controller,pause,cut-off,hang-data,kill-all";

    private static final int ROUNDS_PER_CHAPTER = 10;

    /** Rounds that share their clients. Then the histories are checked and dropped, so that a run of any length fits into memory. */
    record Chapter(List<Loads> loads, List<Round> rounds) {
        boolean needsStore() {
            return loads.contains(Loads.TIERED)
                    || rounds.stream()
                            .flatMap(round -> round.strikes().stream())
                            .anyMatch(strike -> strike.act().needs().contains(Act.Need.STORE));
        }
    }

    /** Reads the properties that {@code make faults} sets. Without any, further chapters have the loads of other parts. */
    static Plan of(Properties given) {
        long seed = Long.parseLong(given.getProperty("ottla.seed", String.valueOf(Form.of(1L, System.nanoTime()))));
        Optional<String> acts = Optional.ofNullable(given.getProperty("ottla.acts"));
        Optional<Integer> count =
                Optional.ofNullable(given.getProperty("ottla.crash.rounds")).map(Integer::valueOf);
        Optional<String> loads = Optional.ofNullable(given.getProperty("ottla.loads"));
        int nodes = Integer.parseInt(given.getProperty("ottla.nodes", "3"));
        if (nodes != 3 && nodes != 5) {
            throw new IllegalArgumentException("a run has 3 or 5 nodes, not " + nodes);
        }
        List<Round> rounds = acts.or(() -> Form.of(Optional.of(SHORT_ACTS), Optional.empty()))
                .map(names -> named(names, count, 1, seed))
                .orElseGet(() -> drawn(count, seed));
        List<Loads> chosen = Stream.of(loads.orElse("records").split(",", -1))
                .map(name -> find(Loads.values(), name))
                .toList();
        List<Chapter> chapters = new ArrayList<>();
        for (int first = 0; first < rounds.size(); first += ROUNDS_PER_CHAPTER) {
            chapters.add(
                    new Chapter(chosen, rounds.subList(first, Math.min(rounds.size(), first + ROUNDS_PER_CHAPTER))));
        }
        if (acts.isEmpty() && count.isEmpty() && loads.isEmpty()) {
            chapters.add(new Chapter(
                    List.of(Loads.TIERED, Loads.QUEUE), named(ACTS_ON_PARTS, count, rounds.size() + 1, seed)));
            if (Form.of(false, true)) {
                int next = chapters.stream()
                                .mapToInt(chapter -> chapter.rounds().size())
                                .sum()
                        + 1;
                chapters.add(new Chapter(List.of(Loads.STREAMS), named(ACTS_ON_STREAMS, count, next, seed)));
            }
        }
        String command = "make faults SEED=" + seed + " NODES=" + nodes + Form.of(" LONG=false", "")
                + count.map(" ROUNDS=%d"::formatted).orElse("")
                + acts.map(" ACTS="::concat).orElse("")
                + loads.map(" LOADS="::concat).orElse("");
        return new Plan(nodes, List.copyOf(chapters), command);
    }

    /** The run of Connect and Mirror, whose nodes differ from those of {@link #of}. Empty if the properties choose what to run. */
    static Optional<Plan> ofPipeline(Properties given) {
        if (Stream.of("ottla.acts", "ottla.crash.rounds", "ottla.loads").anyMatch(given::containsKey)) {
            return Optional.empty();
        }
        Properties chosen = new Properties(given);
        chosen.setProperty("ottla.acts", ACTS_ON_PIPELINE);
        chosen.setProperty("ottla.loads", Loads.PIPELINE.toString());
        return Optional.of(of(chosen));
    }

    /** The rounds of a list such as {@code move-all,pause@controller+slow-disk}, in its order and then from its start again. */
    private static List<Round> named(String names, Optional<Integer> count, int firstNumber, long seed) {
        List<List<Strike>> list =
                Stream.of(names.split(",", -1)).map(Plan::strikes).toList();
        Random random = new Random(seed);
        return IntStream.range(0, count.orElse(list.size()))
                .mapToObj(index -> new Round(firstNumber + index, list.get(index % list.size()), random.nextLong()))
                .toList();
    }

    private static List<Strike> strikes(String text) {
        List<Strike> strikes = Stream.of(text.split("\\+", -1))
                .map(strike -> strike.split("@", 2))
                .map(words -> new Strike(
                        find(Act.values(), words[0]), words.length == 1 ? Aim.ANY : find(Aim.values(), words[1])))
                .toList();
        long lasting =
                strikes.stream().map(Strike::act).filter(Act::lasts).distinct().count();
        if (strikes.size() > 1 && (strikes.size() != 2 || lasting != 2)) {
            throw new IllegalArgumentException("'" + text + "' cannot overlap; choose two of "
                    + Stream.of(Act.values()).filter(Act::lasts).toList());
        }
        return strikes;
    }

    /** Every act once, and then any act or pair, as often as each other. A longer run from the same seed begins with the same rounds. */
    static List<Round> drawn(Optional<Integer> count, long seed) {
        Random random = new Random(seed);
        List<Act> acts = new ArrayList<>(List.of(Act.values()));
        List<Round> rounds = new ArrayList<>();
        for (int index = 0; index < count.orElse(acts.size()); index++) {
            boolean first = index < acts.size();
            if (index == 0 || !first) {
                Collections.shuffle(acts, random);
            }
            Stream<Act> chosen = first || random.nextBoolean()
                    ? Stream.of(acts.get(index % acts.size()))
                    : acts.stream().filter(Act::lasts).limit(2);
            rounds.add(new Round(
                    index + 1, chosen.map(act -> new Strike(act, Aim.ANY)).toList(), random.nextLong()));
        }
        return rounds;
    }

    private static <T> T find(T[] choices, String name) {
        return Stream.of(choices)
                .filter(choice -> choice.toString().equalsIgnoreCase(name.strip()))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("there is no '" + name + "'; choose from "
                        + Arrays.toString(choices).toLowerCase(Locale.ROOT)));
    }
}
