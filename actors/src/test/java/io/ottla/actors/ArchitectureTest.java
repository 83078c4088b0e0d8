package io.ottla.actors;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.Architectures.layeredArchitecture;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import java.io.Serializable;
import java.util.stream.Stream;

/** Which way dependencies point, and what the rules of safety may touch. */
@AnalyzeClasses(packages = "io.ottla.actors", importOptions = ImportOption.DoNotIncludeTests.class)
public class ArchitectureTest {
    @ArchTest
    static final ArchRule onlyStorageReachesTheInsideOfALog = noClasses()
            .should()
            .dependOnClassesThat()
            .haveNameMatching(
                    "io[.]ottla[.]storage[.](LogState|LogFlush|LogWriter|LogTruncation|LogRetention|LogNotes|SealedSegments|loading[.].*|segment[.](Segment|SegmentList|SegmentView))");

    @ArchTest
    static final ArchRule ACTORS_KNOW_STORAGE_AND_NOTHING_ABOVE = noClasses()
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(
                    "io.ottla.coordinators..",
                    "io.ottla.protocol..",
                    "io.ottla.http..",
                    "io.ottla.web..",
                    "io.ottla.server..",
                    "io.netty..",
                    "akka.http..");

    @ArchTest
    public static final ArchRule KAFKAS_REQUESTS_STAY_IN_PROTOCOL = noClasses()
            .should()
            .dependOnClassesThat()
            .resideInAPackage("org.apache.kafka.common.requests..")
            .orShould()
            .dependOnClassesThat()
            .haveFullyQualifiedName("org.apache.kafka.common.message.ProduceRequestData");

    /** Commands carry references to whom to answer; the rules themselves touch neither actors nor machines. */
    @ArchTest
    public static final ArchRule STATE_IS_PURE = noClasses()
            .that()
            .resideInAPackage("..state..")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(
                    "akka.actor.typed.javadsl..",
                    "akka.stream..",
                    "akka.persistence..",
                    "java.io..",
                    "java.nio.file..",
                    "java.nio.channels..",
                    "java.util.concurrent.atomic..",
                    "java.util.concurrent.locks..")
            .orShould()
            .dependOnClassesThat()
            .haveFullyQualifiedName("java.lang.Thread")
            .orShould()
            .dependOnClassesThat()
            .haveFullyQualifiedName("java.time.Clock")
            .orShould()
            .callMethod(System.class, "currentTimeMillis")
            .orShould()
            .callMethod(System.class, "nanoTime");

    @ArchTest
    static final ArchRule NOTHING_IS_JAVA_SERIALIZED = classes()
            .that()
            .areRecords()
            .should()
            .notBeAssignableTo(Serializable.class)
            .because("messages that leave the JVM are CBOR");

    @ArchTest
    public static final ArchRule PACKAGES_FORM_NO_CYCLE =
            slices().matching("io.ottla.(**)").should().beFreeOfCycles();

    /** The module's subjects. The node, which starts them, lies above all others. */
    @ArchTest
    static final ArchRule SUBJECTS_ARE_LAYERS = layeredArchitecture()
            .consideringOnlyDependenciesInLayers()
            .ensureAllClassesAreContainedInArchitecture()
            .layer("node")
            .definedBy("io.ottla.actors", "io.ottla.actors.node..")
            .layer("controller and partitions")
            .definedBy(packages(
                    "access",
                    "checking",
                    "cleaning",
                    "config",
                    "controller",
                    "earlier",
                    "health",
                    "marker",
                    "metadata",
                    "mirror",
                    "partition",
                    "producer",
                    "relay"))
            .layer("journal and membership")
            .definedBy(packages("journal", "membership"))
            .layer("messages and time")
            .definedBy(packages("courier", "remote", "reply", "time"))
            .whereLayer("node")
            .mayNotBeAccessedByAnyLayer()
            .whereLayer("controller and partitions")
            .mayOnlyAccessLayers("journal and membership", "messages and time")
            .whereLayer("journal and membership")
            .mayOnlyAccessLayers("messages and time")
            .whereLayer("messages and time")
            .mayNotAccessAnyLayer();

    private static String[] packages(String... names) {
        return Stream.of(names).map(name -> "io.ottla.actors." + name + "..").toArray(String[]::new);
    }
}
