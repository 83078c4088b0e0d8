package io.ottla.registry;

import io.ottla.limits.fairness.Turns;
import io.ottla.limits.heap.HeapAccount;
import io.ottla.parts.SchemaIdGaps;
import io.ottla.registry.state.Checked;
import io.ottla.registry.state.ContextSearch;
import io.ottla.registry.state.Decision;
import io.ottla.registry.state.Refused;
import io.ottla.registry.state.Registration;
import io.ottla.registry.state.RegistryImage;
import io.ottla.registry.state.RegistryRoom;
import io.ottla.registry.state.SchemaReader;
import io.ottla.registry.state.SchemaVersion;
import io.ottla.registry.state.SkippedIds;
import io.ottla.registry.state.SubjectName;
import io.ottla.registry.store.Outcome;
import io.ottla.registry.store.RegistrySettings;
import io.ottla.registry.store.RegistryUnavailable;
import io.ottla.registry.store.SchemaLog;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The schema registry. Threads and clients start at the first request. All instances on one cluster are equal: each
 * serves every request, and transactional fencing admits one writer at a time. Thread-safe.
 */
public final class SchemaRegistry implements AutoCloseable {
    private static final Logger logger = LoggerFactory.getLogger(SchemaRegistry.class);
    /** Three may parse and compare schemas, each for another subject. The others stay free for plain questions. */
    private static final int WORKERS = 5;

    private static final int QUESTIONS_LIMIT = 10_000;
    private static final int LOGGED_SCOPES = 100;

    private final RegistrySettings settings;
    private final Registration registration;
    private final SubjectLanes subjects = new SubjectLanes();
    private final Turns examinations = new Turns(2);
    private final AtomicBoolean inheritanceChecked = new AtomicBoolean();
    private final Function<String, Optional<String>> writeRefusal;
    private final ToLongFunction<String> generation;
    private final Supplier<SchemaIdGaps> skippedIds;
    private final SchemaReader schemas = new SchemaReader();
    private volatile @Nullable SchemaLog log;
    private final RegistryRoom room;
    private @Nullable ThreadPoolExecutor workers;
    private boolean closed;

    /** A registry that has not begun. */
    public SchemaRegistry(RegistrySettings settings) {
        this(settings, topic -> Optional.empty(), topic -> 0, () -> SchemaIdGaps.NONE);
    }

    /**
     * A registry whose log may be a mirror.
     *
     * @param writeRefusal why a topic is read-only now, if it is
     * @param generation changes when a topic is created anew, or a link may have replaced its records
     * @param skippedIds the ids that new schemas must not get
     */
    public SchemaRegistry(
            RegistrySettings settings,
            Function<String, Optional<String>> writeRefusal,
            ToLongFunction<String> generation,
            Supplier<SchemaIdGaps> skippedIds) {
        this.skippedIds = skippedIds;
        this.generation = generation;
        this.writeRefusal = writeRefusal;
        this.settings = settings;

        this.registration = new Registration(schemas, settings.schemaLimit());
        this.room = new RegistryRoom(HeapAccount.OF_PROCESS, this::seen);
    }

    /** The rules for registering, to be used in {@link #examine}. */
    public Registration registration() {
        return registration;
    }

    /** How it reaches its log. */
    public RegistrySettings settings() {
        return settings;
    }

    /** Understands schemas; what it remembers is shared by all requests. */
    public SchemaReader schemas() {
        return schemas;
    }

    /** What is known without asking the cluster. What is found in it is true; what is not may still be there. */
    public RegistryImage seen() {
        SchemaLog begun = log;
        return begun == null ? RegistryImage.EMPTY : begun.seen();
    }

    /** The id of the cluster, once the registry has reached it. */
    public synchronized Optional<String> cluster() {
        return Optional.ofNullable(log).flatMap(SchemaLog::cluster);
    }

    /** Why it cannot serve, if the last request found that it cannot. */
    public synchronized Optional<String> trouble() {
        return Optional.ofNullable(log).flatMap(SchemaLog::trouble);
    }

    /**
     * Asks a question about the newest state.
     *
     * @param question may throw {@link Refused}; runs on a thread of the registry's own
     * @return fails with {@link RegistryUnavailable} when the newest state cannot be had
     */
    public <T> CompletionStage<Outcome<T>> read(Function<RegistryImage, T> question) {
        return begun().upToDate().thenCompose(image -> ask(question, image));
    }

    /** Like {@link #read}, for a question that parses or compares schemas. Such questions about one subject wait only for each other. */
    public <T> CompletionStage<Outcome<T>> examine(SubjectName subject, Function<RegistryImage, T> question) {
        long deadlineNanos = System.nanoTime() + settings.timeout().toNanos();
        return subjects.run(subject, () -> examineInLane(subject, question, deadlineNanos));
    }

    /** During an outage, each request of a lane would else wait for its own time-out after those before it. */
    private <T> CompletionStage<Outcome<T>> examineInLane(
            SubjectName subject, Function<RegistryImage, T> question, long deadlineNanos) {
        if (System.nanoTime() - deadlineNanos > 0) {
            throw new RegistryUnavailable("Other requests for subject " + subject + " have taken all the time; retry");
        }
        return begun().upToDate()
                .thenCompose(image ->
                        examinations.hold(subject.qualified(), Thread::startVirtualThread, () -> ask(question, image)));
    }

    /**
     * Registers a schema, and answers with the version that holds it: an older one if the subject has it already. The checks run beside
     * the log's thread. They run again if another node has changed the subject meanwhile.
     *
     * @param principal as for {@link #write}
     * @param request may throw {@link Refused}, and may be called again
     */
    public CompletionStage<Outcome<SchemaVersion>> register(
            String principal, SubjectName subject, Function<RegistryImage, Registration.Request> request) {
        long deadlineNanos = System.nanoTime() + settings.timeout().toNanos();
        Function<RegistryImage, Checked> check = image -> registration.check(image, request.apply(image));
        return subjects.run(subject, () -> registerInLane(principal, subject, check, deadlineNanos));
    }

    private CompletionStage<Outcome<SchemaVersion>> registerInLane(
            String principal, SubjectName subject, Function<RegistryImage, Checked> check, long deadlineNanos) {
        return examineInLane(subject, check, deadlineNanos)
                .thenCompose(outcome -> outcome.then(checked -> switch (checked) {
                    case Checked.Existing(SchemaVersion version) -> Outcome.done(version);
                    case Checked.New added ->
                        write(principal, image -> Decision.ofOptional(added.place(image)))
                                .thenCompose(written -> written.then(placed -> placed.map(Outcome::done)
                                        .orElseGet(() -> registerInLane(principal, subject, check, deadlineNanos))));
                }));
    }

    private <T> CompletionStage<Outcome<T>> ask(Function<RegistryImage, T> question, RegistryImage image) {
        return CompletableFuture.supplyAsync(() -> answer(question, image), this::work);
    }

    /**
     * Carries out a command: what it decides is in the log before the answer comes.
     *
     * @param principal whose share of the room it takes, and whom the audit log names
     * @param command decides on the newest state, while all other requests wait; may throw {@link Refused}; may be called again when another registry was
     *     faster
     * @return fails with {@link RegistryUnavailable} when it is not known whether it was carried out
     */
    public <T> CompletionStage<Outcome<T>> write(String principal, Function<RegistryImage, Decision<T>> command) {
        Optional<String> readOnly = writeRefusal.apply(settings.topic());
        if (readOnly.isPresent()) {
            // A command that changes nothing succeeds: serializers register schemas that exist.
            return read(image -> {
                Decision<T> decision = command.apply(image);
                if (!decision.entries().isEmpty()) {
                    throw Refused.notPermitted("The registry is read-only: " + readOnly.get());
                }
                return decision.answer();
            });
        }
        SchemaTrail trail = new SchemaTrail(principal);
        return begun().write(image -> trail.decided(
                        room.require(principal, image, SkippedIds.decide(image, skippedIds.get(), command))))
                .whenComplete(trail::ended);
    }

    /**
     * A schema by its id. The log is read unless the known state settles the context. If that read fails, the known
     * state answers, provided that the subject has the id or there is only one context.
     */
    public CompletionStage<Outcome<Optional<SchemaVersion>>> byId(SubjectName asked, int id) {
        RegistryImage seen = seen();
        Optional<SchemaVersion> known = ContextSearch.findById(seen, asked, id);
        CompletionStage<Outcome<Optional<SchemaVersion>>> fromMemory = Outcome.done(known);
        if (known.isPresent()
                && !known.get().deleted()
                && (asked.name().isEmpty() || known.get().subject().equals(asked))) {
            return fromMemory;
        }
        CompletionStage<Outcome<Optional<SchemaVersion>>> newest =
                read(image -> ContextSearch.findById(image, asked, id));
        return newest.exceptionallyCompose(failure -> known.isPresent()
                        && (known.get().subject().name().equals(asked.name())
                                || seen.contexts().size() == 1)
                ? fromMemory
                : newest);
    }

    private void warnOfChangedInheritance(RegistryImage image) {
        List<SubjectName> scopes = image.scopesChangedSinceLevel1();
        if (!scopes.isEmpty()) {
            logger.warn(
                    "{} contexts do not inherit from /config and /mode as they did in release 0.1.0; set their configuration and mode explicitly: {}",
                    scopes.size(),
                    scopes.stream().limit(LOGGED_SCOPES).toList());
        }
    }

    private <T> Outcome<T> answer(Function<RegistryImage, T> question, RegistryImage image) {
        if (!inheritanceChecked.getAndSet(true)) {
            warnOfChangedInheritance(image);
        }
        try {
            return new Outcome.Done<>(question.apply(image));
        } catch (Refused refused) {
            return new Outcome.Rejected<>(refused.refusal());
        } catch (StackOverflowError tooDeep) {
            return new Outcome.Rejected<>(Refused.tooDeep().refusal());
        }
    }

    private void work(Runnable task) {
        try {
            workers().execute(task);
        } catch (RejectedExecutionException e) {
            throw new CompletionException(new RegistryUnavailable("The registry is too busy or being stopped", e));
        }
    }

    private synchronized SchemaLog begun() {
        if (closed) {
            throw new RegistryUnavailable("The registry is being stopped");
        }
        SchemaLog begun = log == null ? new SchemaLog(settings, () -> generation.applyAsLong(settings.topic())) : log;
        log = begun;
        return begun;
    }

    private synchronized ThreadPoolExecutor workers() {
        ThreadPoolExecutor begun = workers;
        if (begun == null) {
            begun = new ThreadPoolExecutor(
                    WORKERS, WORKERS, 10, TimeUnit.SECONDS, new ArrayBlockingQueue<>(QUESTIONS_LIMIT), task -> {
                        Thread thread = new Thread(task, "ottla-registry-questions");
                        thread.setDaemon(true);
                        return thread;
                    });
            begun.allowCoreThreadTimeOut(true);
            workers = begun;
        }
        return begun;
    }

    /** Ends its threads and clients. */
    @Override
    public synchronized void close() {
        closed = true;
        room.close();
        if (log != null) {
            log.close();
        }
        if (workers != null) {
            workers.shutdown();
        }
    }
}
