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
 * @param secured whether the cluster has {@link Security}
 * @param mixed whether it is a run of all parts together
 * @param eased whether a mixed run makes its concessions to few cores: less load, more time for a transaction, and a longer silence
 *     beside a further node
 * @param chapters one after the other, on the same cluster
 * @param command the line that repeats the run
 */
record Plan(int nodes, boolean secured, boolean mixed, boolean eased, List<Chapter> chapters, String command) {
    /** CI has time for one act of each family. */
    private static final String SHORT_ACTS =
            "fill-all-disks,pause-all,hang-data@controller,cut-off@controller,remove-segment@controller,replace-machine";

    private static final String ACTS_ON_PARTS = Form.of(
            "power-off-all",
            "kill,roll,pause,replace-disk,kill@controller,kill-all,power-off-all,stop-store,cut-store,elect-uncleanly");

    /** CI has time for one fault, beside the parts that no other short run has. {@code UpgradeIT} does its upgrade. */
    private static final String SHORT_MIXED_ACTS = "kill@controller";

    private static final String SHORT_MIXED_LOADS = "connect,link,flow";
    private static final int MIXED_ROUNDS = 20;
    private static final int CORES_FOR_FULL_MIX = 4;

    /** None of them loses an acknowledged record. */
    private static final String ACTS_ON_STREAMS = "kill,kill@controller,pause,cut-off,hang-data,kill-all";

    private static final int ROUNDS_PER_CHAPTER = 10;

    /** Rounds that share their clients. Then the histories are checked and dropped, so that a run of any length fits into memory. */
    record Chapter(List<Loads> loads, List<Round> rounds) {}

    /** The properties that {@code make faults} sets. */
    private record Options(
            long seed, int nodes, Optional<Integer> count, Optional<String> acts, Optional<String> loads) {
        static Options of(Properties given) {
            int nodes = Integer.parseInt(given.getProperty("ottla.nodes", "3"));
            if (nodes != 3 && nodes != 5) {
                throw new IllegalArgumentException("a run has 3 or 5 nodes, not " + nodes);
            }
            return new Options(
                    Long.parseLong(given.getProperty("ottla.seed", String.valueOf(Form.of(1L, System.nanoTime())))),
                    nodes,
                    Optional.ofNullable(given.getProperty("ottla.crash.rounds")).map(Integer::valueOf),
                    Optional.ofNullable(given.getProperty("ottla.acts")),
                    Optional.ofNullable(given.getProperty("ottla.loads")));
        }

        boolean chooseNothing() {
            return count.isEmpty() && acts.isEmpty() && loads.isEmpty();
        }

        /** The named acts. Without any, the short form has these. */
        Optional<List<Round>> rounds(String ofShortForm) {
            return acts.or(() -> Form.of(Optional.of(ofShortForm), Optional.empty()))
                    .map(names -> named(names, count, 1, seed));
        }

        String command() {
            return "make faults SEED=" + seed + " NODES=" + nodes + Form.of(" LONG=false", "")
                    + count.map(" ROUNDS=%d"::formatted).orElse("")
                    + acts.map(" ACTS="::concat).orElse("")
                    + loads.map(" LOADS="::concat).orElse("");
        }
    }

    /** The run in which every act comes once. Without options, further chapters have the loads of other parts. */
    static Plan of(Properties given) {
        Options options = Options.of(given);
        List<Round> rounds = options.rounds(SHORT_ACTS).orElseGet(() -> drawn(options.count(), options.seed()));
        List<Chapter> chapters = new ArrayList<>(chapters(loads(options.loads().orElse("records")), rounds));
        if (options.chooseNothing()) {
            List<Round> onParts = named(ACTS_ON_PARTS, Optional.empty(), rounds.size() + 1, options.seed());
            chapters.add(new Chapter(
                    Form.of(
                            List.of(Loads.TIERED, Loads.QUEUE, Loads.READERS, Loads.SCHEDULED, Loads.ORDERED),
                            List.of(Loads.TIERED, Loads.QUEUE)),
                    onParts));
            if (Form.of(false, true)) {
                int next = rounds.size() + onParts.size() + 1;
                chapters.add(new Chapter(
                        List.of(Loads.STREAMS, Loads.READERS),
                        named(ACTS_ON_STREAMS, Optional.empty(), next, options.seed())));
            }
        }
        boolean secured = Boolean.parseBoolean(given.getProperty("ottla.secured"));
        String command = options.command() + " MIXED=false" + (secured ? " SECURED=true" : "");
        return new Plan(options.nodes(), secured, false, false, List.copyOf(chapters), command);
    }

    /** The run of all parts together, on a secured cluster of unequal nodes. A {@link Mix} chooses what the options leave open. */
    static Plan mixed(Properties given) {
        Options options = Options.of(given);
        Mix mix = Mix.of(options.seed(), options.count().orElse(MIXED_ROUNDS));
        List<Loads> loads = options.loads()
                .or(() -> Form.of(Optional.of(SHORT_MIXED_LOADS), Optional.empty()))
                .map(Plan::loads)
                .orElse(mix.loads());
        List<Round> rounds = options.rounds(SHORT_MIXED_ACTS).orElse(mix.rounds());
        boolean eased = isEased(given, Runtime.getRuntime().availableProcessors());
        String command = options.command() + " MIXED=true EASED=" + eased;
        return new Plan(options.nodes(), true, true, eased, chapters(loads, rounds), command);
    }

    /** Whether the mixed run is eased on a machine with so many cores. The property {@code ottla.eased} overrides the cores. */
    static boolean isEased(Properties given, int cores) {
        return switch (given.getProperty("ottla.eased", String.valueOf(cores < CORES_FOR_FULL_MIX))) {
            case "true" -> true;
            case "false" -> false;
            default ->
                throw new IllegalArgumentException("EASED is true or false, not '" + given.get("ottla.eased") + "'");
        };
    }

    /** Whether {@code make faults} does the mixed run, or the other. Without options it does both. */
    static boolean isChosen(boolean mixed, Properties given) {
        return given.containsKey("ottla.mixed")
                ? Boolean.parseBoolean(given.getProperty("ottla.mixed")) == mixed
                : !mixed || Options.of(given).chooseNothing();
    }

    boolean has(Loads load) {
        return chapters.stream().anyMatch(chapter -> chapter.loads().contains(load));
    }

    boolean has(Act act) {
        return acts().anyMatch(act::equals);
    }

    boolean needsStore() {
        return has(Loads.TIERED)
                || has(Loads.RELAYED)
                || acts().anyMatch(act -> act.needs().contains(Act.Need.STORE));
    }

    /** The last release has no backup. */
    boolean hasBackup() {
        return needsStore() && !has(Act.UPGRADE);
    }

    private Stream<Act> acts() {
        return chapters.stream()
                .flatMap(chapter -> chapter.rounds().stream())
                .flatMap(round -> round.strikes().stream())
                .map(Strike::act);
    }

    private static List<Loads> loads(String names) {
        return names.equals("all")
                ? Mix.PARTS
                : Stream.of(names.split(",", -1))
                        .map(name -> find(Loads.values(), name))
                        .toList();
    }

    private static List<Chapter> chapters(List<Loads> loads, List<Round> rounds) {
        return IntStream.iterate(0, first -> first < rounds.size(), first -> first + ROUNDS_PER_CHAPTER)
                .mapToObj(first ->
                        new Chapter(loads, rounds.subList(first, Math.min(rounds.size(), first + ROUNDS_PER_CHAPTER))))
                .toList();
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
        List<Act> acts = new ArrayList<>(Act.faults());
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
