package io.ottla.connect;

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

@AnalyzeClasses(packages = "io.ottla.connect", importOptions = ImportOption.DoNotIncludeTests.class)
class DependencyTest {
    @ArchTest
    static final ArchRule usesOnlyLowerModules = noClasses()
            .should()
            .dependOnClassesThat()
            .haveNameMatching("io[.]ottla[.](?!(connect|serdes|schemas|parts|clients|web|limits|text)[.]).*");

    @ArchTest
    static final ArchRule decisionsArePure = noClasses()
            .that()
            .resideInAPackage("io.ottla.connect.state")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(
                    "akka..", "org.apache.kafka..", "java.time..", "java.nio.file..", "java.util.concurrent..");

    @ArchTest
    static final ArchRule theNodeRunsNoPlugins = noClasses()
            .that()
            .resideInAnyPackage("io.ottla.connect.node", "io.ottla.connect.rest")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("io.ottla.connect.task", "io.ottla.connect.worker");

    @ArchTest
    static final ArchRule onlyFormatsHaveAJsonMapper = noClasses()
            .that()
            .haveNameNotMatching(".*[.](ConnectJson|JsonSchemaConverter)")
            .should()
            .callCodeUnitWhere(
                    target(owner(assignableTo(ObjectMapper.class))).and(target(nameMatching("<init>|builder"))));

    @ArchTest
    static final ArchRule startsProcessesOnlyByChildJvm =
            noClasses().should().dependOnClassesThat().belongToAnyOf(ProcessBuilder.class);

    @ArchTest
    static final ArchRule packagesFormNoCycle =
            slices().matching("io.ottla.(**)").should().beFreeOfCycles();
}
