package io.ottla.mirror;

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

@AnalyzeClasses(packages = "io.ottla.mirror", importOptions = ImportOption.DoNotIncludeTests.class)
class DependencyTest {
    @ArchTest
    static final ArchRule usesOnlyLowerModules = noClasses()
            .should()
            .dependOnClassesThat()
            .haveNameMatching("io[.]ottla[.](?!(mirror|parts|admin|clients|web|keys|text|limits)[.]).*");

    @ArchTest
    static final ArchRule decisionsArePure = noClasses()
            .that()
            .haveNameMatching(
                    ".*[.](AclScope|HeldOffsets|LinkStalls|GroupOffsets|PromoteRule|MirrorStatus|TopicRules|OffsetHistory|Backlog|ProgressLedger|TransactionCutter|TransactionBudget|LostTail)([$].*)?")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("akka..", "java.nio.file..", "java.net..", "java.util.concurrent..")
            .orShould()
            .callMethod(System.class, "currentTimeMillis")
            .orShould()
            .callMethod(System.class, "nanoTime");

    @ArchTest
    static final ArchRule linksDoNotUseFlows = noClasses()
            .that()
            .resideInAPackage("io.ottla.mirror.link..")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("io.ottla.mirror.flow..");

    @ArchTest
    static final ArchRule packagesFormNoCycle =
            slices().matching("io.ottla.(**)").should().beFreeOfCycles();

    @ArchTest
    static final ArchRule usesTheSharedJsonMapper = noClasses()
            .should()
            .callCodeUnitWhere(
                    target(owner(assignableTo(ObjectMapper.class))).and(target(nameMatching("<init>|builder"))));

    @ArchTest
    static final ArchRule startsProcessesOnlyByChildJvm =
            noClasses().should().dependOnClassesThat().belongToAnyOf(ProcessBuilder.class);
}
