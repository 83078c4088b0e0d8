package io.ottla.registry.state;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.ottla.limits.heap.HeapAccount;
import io.ottla.schemas.Reference;
import io.ottla.schemas.SchemaType;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The work for a request does not grow with the registry, and most of it needs no turn on the log's thread. */
class LargeRegistryTest {
    private static final int REQUESTS = 50;
    private static final ThreadMXBean THREADS = ManagementFactory.getPlatformMXBean(ThreadMXBean.class);

    /** The allocated bytes stand for the work, because they do not depend on the machine's load. */
    @ParameterizedTest(name = "a subject for each version: {0}")
    @ValueSource(booleans = {false, true})
    void aRequestCostsTheSameAtAThousandAndAtTenThousandVersions(boolean subjectForEach) {
        assertThat(workOfRequests(10_000, subjectForEach)).isLessThan(workOfRequests(1_000, subjectForEach) * 3 / 2);
    }

    private static long workOfRequests(int versions, boolean subjectForEach) {
        Model model = new Model();
        for (int number = 1; number <= versions; number++) {
            SubjectName subject = SubjectName.of(subjectForEach && number > 1 ? "s" + number : "s");
            model.image = Replay.apply(
                    model.image,
                    new LogEntry.SchemaPut(new SchemaVersion(
                            subject, subjectForEach ? 1 : number, number, withField(number), false, 0)));
        }
        // Another order of the free properties, so that the stored text differs.
        SchemaContent oldest = withField(1).withText(withField(1).text().replace("\"a\":1,\"b\":2", "\"b\":2,\"a\":1"));
        try (RegistryRoom room = new RegistryRoom(new HeapAccount(1 << 30), () -> model.image)) {
            Consumer<Integer> requests = number -> {
                assertThat(model.register("s", oldest).version()).isEqualTo(1);
                assertThat(model.find("s", oldest).version()).isEqualTo(1);
                SchemaVersion added = model.apply(room.require(
                        "alice", model.image, model.decide(model.image, Model.request("s", withField(number)))));
                assertThat(model.lookups.version(model.image, added.subject(), "latest", false))
                        .isEqualTo(added);
                model.delete("s", "latest", false);
            };
            requests.accept(versions + 1);
            long before = THREADS.getCurrentThreadAllocatedBytes();
            IntStream.range(versions + 2, versions + 2 + REQUESTS).forEach(requests::accept);
            return THREADS.getCurrentThreadAllocatedBytes() - before;
        }
    }

    private static SchemaContent withField(int number) {
        return SchemaContent.of(
                SchemaType.AVRO, Model.record("f" + number + "!").replaceFirst("]}$", "],\"a\":1,\"b\":2}"));
    }

    @Test
    void aCheckedSchemaGetsTheNextIdWhateverOtherSubjectsHaveDone() {
        Model model = new Model();
        Checked.New checked = check(model, Model.referring(Model.record("a")));
        model.register("other", Model.record("b"));
        model.level("third", CompatibilityLevel.NONE);

        assertThat(model.apply(checked.place(model.image).orElseThrow()).id()).isEqualTo(2);
    }

    @Test
    void aChangeOfWhatTheChecksHaveReadMakesThemRunAgain() {
        List<Consumer<Model>> changes = List.of(
                model -> model.register("s", Model.record("a", "b!")),
                model -> model.delete("s", false),
                model -> model.level("", CompatibilityLevel.FULL),
                model -> model.mode("", "READONLY", false),
                model -> model.configure("s", "{'alias':'common'}"),
                model -> model.delete("common", false));
        for (Consumer<Model> change : changes) {
            Model model = new Model();
            model.register("common", Model.json("{'type':'fixed','name':'F','size':1}"));
            model.register("s", Model.record("a"));
            Checked.New checked =
                    check(model, Model.referring(Model.record("a", "c!"), new Reference("F", "common", 1)));

            change.accept(model);

            assertThat(checked.place(model.image)).isEmpty();
        }
    }

    private static Checked.New check(Model model, SchemaContent content) {
        return (Checked.New) model.registration.check(model.image, Model.request("s", content));
    }
}
