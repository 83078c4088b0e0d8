package io.ottla.streamsnode;

import static com.tngtech.archunit.core.domain.JavaAccess.Predicates.target;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.assignableTo;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching;
import static com.tngtech.archunit.core.domain.properties.HasOwner.Predicates.With.owner;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;

@AnalyzeClasses(packages = "io.ottla.streamsnode", importOptions = ImportOption.DoNotIncludeTests.class)
class DependencyTest {
    @ArchTest
    static final ArchRule usesOnlyLowerModules = noClasses()
            .should()
            .dependOnClassesThat()
            .haveNameMatching("io[.]ottla[.](?!(streamsnode|streams|parts|clients|web|text)[.]).*");

    @ArchTest
    static final ArchRule aNodeLoadsNeitherEngineNorApplications = noClasses()
            .that()
            .resideInAnyPackage("..streamsnode.http..", "..streamsnode.wire..")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(
                    "org.apache.kafka.streams..",
                    "io.ottla.streams..",
                    "org.rocksdb..",
                    "..streamsnode.host..",
                    "..streamsnode.launch..");

    @ArchTest
    static final ArchRule aNodeReadsNoAddressFromATopic = noClasses()
            .that()
            .resideInAPackage("..streamsnode.http..")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("org.apache.kafka.clients.consumer..");

    @ArchTest
    static final ArchRule usesTheSharedJsonMapper = noClasses()
            .should()
            .callCodeUnitWhere(
                    target(owner(assignableTo(ObjectMapper.class))).and(target(nameMatching("<init>|builder"))));

    @ArchTest
    static final ArchRule callsOtherNodesOnlyByPeerClient =
            noClasses().should().dependOnClassesThat().haveFullyQualifiedName("akka.http.javadsl.Http");

    @ArchTest
    static final ArchRule packagesFormNoCycle =
            slices().matching("io.ottla.(**)").should().beFreeOfCycles();
}
