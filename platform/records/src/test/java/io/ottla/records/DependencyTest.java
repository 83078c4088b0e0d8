package io.ottla.records;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;

@AnalyzeClasses(packages = "io.ottla.records", importOptions = ImportOption.DoNotIncludeTests.class)
class DependencyTest {
    @ArchTest
    static final ArchRule usesOnlySchemasAndLimits = noClasses()
            .should()
            .dependOnClassesThat()
            .haveNameMatching("io[.]ottla[.](?!(limits|records|schemas)[.]).*");

    @ArchTest
    static final ArchRule usesNoAkkaFilesOrClocks = noClasses()
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("akka..", "java.nio.file..", "java.net..")
            .orShould()
            .callMethod(System.class, "currentTimeMillis")
            .orShould()
            .callMethod(System.class, "nanoTime");

    @ArchTest
    static final ArchRule packagesFormNoCycle =
            slices().matching("io.ottla.(**)").should().beFreeOfCycles();
}
