package io.ottla.multinode.oracle;

import io.ottla.multinode.harness.Folders;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;

/** Seeds that run at the same time. The two runs of a seed have a broker each, so that all names are the same. */
final class Wave {
    /** Runs mostly wait, so each task gets a thread. */
    static final Executor THREADS = task -> new Thread(task, "oracle").start();

    /**
     * The result of a seed.
     *
     * @param lossOnly records were replayed under at least once, so that only their loss counted
     * @param records how many records the reference wrote
     */
    record Verdict(int seed, List<String> differences, boolean lossOnly, int records) {
        String report() {
            return "seed %d differs; repeat it with: make streams-oracle FIRST=%d SEEDS=1%n%s%n  %s%n%s%n"
                    .formatted(seed, seed, new Application(seed), Script.of(seed), String.join("\n", differences));
        }
    }

    private static final int STARTS_AT_ONCE = 3;
    private static final int REFERENCES_AT_ONCE = 5;

    final Workers workers;
    /** Too many starts at once starve the brokers, and sessions time out. */
    final Room starts = new Room(STARTS_AT_ONCE);
    /** Its steps: all are ready, SIGSTOP, SIGCONT. */
    final Gate pause;
    /** Its steps: all are ready, SIGKILL. */
    final Gate kill;

    private final Room references = new Room(REFERENCES_AT_ONCE);
    private final List<Integer> seeds;
    private final Path folder;

    Wave(List<Integer> seeds, Workers workers, Path folder) {
        this.seeds = seeds;
        this.workers = workers;
        this.folder = folder;
        List<Script> scripts = seeds.stream().map(Script::of).toList();
        pause = new Gate(
                scripts.stream().filter(Script::pauses).count(), List.of(() -> {}, workers::pause, workers::resume));
        kill = new Gate(scripts.stream().filter(Script::kills).count(), List.of(() -> {}, workers::kill));
    }

    /** Deletes the topics of each seed that has no difference. */
    List<Verdict> run(Broker reference, Broker disturbed) {
        List<CompletableFuture<Verdict>> verdicts = new ArrayList<>();
        for (Application app : seeds.stream().map(Application::new).toList()) {
            Path state = folder.resolve(app.id);
            Folders.make(state);
            verdicts.add(CompletableFuture.supplyAsync(
                    () -> {
                        Verdict verdict = judge(
                                app,
                                new Run(app, Script.REFERENCE, reference, this, state.resolve("reference")),
                                new Run(app, Script.of(app.seed), disturbed, this, state.resolve("disturbed")));
                        if (verdict.differences().isEmpty()) {
                            reference.deleteTopics(app);
                            disturbed.deleteTopics(app);
                            Folders.delete(state);
                        }
                        return verdict;
                    },
                    THREADS));
        }
        return verdicts.stream().map(CompletableFuture::join).toList();
    }

    private Verdict judge(Application app, Run reference, Run disturbed) {
        var expected = CompletableFuture.supplyAsync(() -> references.call(reference::play), THREADS);
        var actual = CompletableFuture.supplyAsync(disturbed::play, THREADS);
        List<String> failures = new ArrayList<>();
        noteFailure("the disturbed run", actual, failures);
        noteFailure("the reference", expected, failures);
        if (!failures.isEmpty()) {
            return new Verdict(app.seed, failures, false, 0);
        }
        int records = expected.join().values().stream()
                .mapToInt(topic -> topic.rows().size())
                .sum();
        Comparison comparison = new Comparison(app.outputs, expected.join(), actual.join());
        List<String> differences = comparison.differences();
        boolean lossOnly = !differences.isEmpty() && disturbed.mayHaveReplayed();
        return new Verdict(app.seed, lossOnly ? comparison.losses() : differences, lossOnly, records);
    }

    private static void noteFailure(String name, CompletableFuture<?> run, List<String> failures) {
        try {
            run.join();
        } catch (CompletionException e) {
            failures.add(name + " failed " + e.getCause().getMessage());
        }
    }
}
