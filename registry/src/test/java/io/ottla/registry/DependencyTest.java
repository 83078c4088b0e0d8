package io.ottla.registry;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;

@AnalyzeClasses(packages = "io.ottla.registry", importOptions = ImportOption.DoNotIncludeTests.class)
class DependencyTest {

    @ArchTest
    static final ArchRule knowsNothingElseOfTheNode = classes()
            .that()
            .resideInAPackage("io.ottla..")
            .should()
            .onlyDependOnClassesThat()
            .resideOutsideOfPackages(
                    "io.ottla.actors..",
                    "io.ottla.http..",
                    "io.ottla.protocol..",
                    "io.ottla.server..",
                    "io.ottla.storage..");

    @ArchTest
    static final ArchRule onlyTheApiKnowsHttp = noClasses()
            .that()
            .resideOutsideOfPackage("io.ottla.registry.api")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("io.ottla.registry.api", "io.ottla.web..", "akka..");

    @ArchTest
    static final ArchRule reachesBrokersByThePublicClientAlone = noClasses()
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(
                    "org.apache.kafka.common.requests..",
                    "org.apache.kafka.common.message..",
                    "org.apache.kafka.common.record.internal..",
                    "org.apache.kafka.clients.consumer.internals..",
                    "org.apache.kafka.clients.producer.internals..");

    @ArchTest
    static final ArchRule rulesArePure = noClasses()
            .that()
            .resideInAPackage("io.ottla.registry.state")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(
                    "org.apache.kafka..", "java.io..", "java.nio.file..", "java.time..", "java.util.concurrent..");

    @ArchTest
    static final ArchRule createsNoKafkaClientItself =
            noClasses().should().dependOnClassesThat().haveNameMatching(".*[.]Kafka(Producer|Consumer|ShareConsumer)");

    @ArchTest
    static final ArchRule packagesFormNoCycle =
            slices().matching("io.ottla.(**)").should().beFreeOfCycles();
}
