package io.ottla.streams.oracle;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.importer.ClassFileImporter;
import org.junit.jupiter.api.Test;

/** Keeps the library free of Akka and its core free of clients, threads and clocks. */
class ArchitectureTest {
    @Test
    void dependenciesStayWithinBounds() {
        var product = new ClassFileImporter().importPath("target/classes");
        noClasses()
                .should()
                .dependOnClassesThat()
                .resideOutsideOfPackages(
                        "",
                        "java..",
                        "javax..",
                        "org.apache.kafka..",
                        "io.ottla.streams..",
                        "org.slf4j..",
                        "org.rocksdb..",
                        "org.jspecify..")
                .check(product);
        noClasses()
                .that()
                .resideInAnyPackage(
                        "..streams.task..", "..streams.topology..", "..streams.operator..", "..streams.dsl..")
                .should()
                .dependOnClassesThat()
                .haveNameMatching(
                        "java.lang.Thread|java.time.Clock|org.apache.kafka.clients.*(Consumer|Producer|Admin)")
                .orShould()
                .callMethod(System.class, "currentTimeMillis")
                .check(product);
    }

    /** The packages of Kafka's API are given, and refer to each other. */
    @Test
    void theEnginesPackagesFormNoCycle() {
        slices().matching("io.ottla.(**)")
                .should()
                .beFreeOfCycles()
                .check(new ClassFileImporter().importPath("target/classes"));
    }
}
