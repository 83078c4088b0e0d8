package io.ottla.schemas;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;

@AnalyzeClasses(packages = "io.ottla.schemas", importOptions = ImportOption.DoNotIncludeTests.class)
class DependencyTest {
    @ArchTest
    static final ArchRule dependsOnlyOnTheLibrariesOfItsLanguages = classes()
            .should()
            .onlyDependOnClassesThat()
            .resideInAnyPackage(
                    "io.ottla.schemas..",
                    "io.ottla.text",
                    "java..",
                    "com.fasterxml.jackson..",
                    "com.google..",
                    "com.networknt..",
                    "com.sun.management",
                    "org.apache.avro..",
                    "org.mozilla.javascript..",
                    "org.jspecify..",
                    "org.slf4j",
                    "");

    @ArchTest
    static final ArchRule usesNoInternalPackagesFilesClocksOrThreads = noClasses()
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(
                    "..internal..", "java.nio.file..", "java.net.http..", "java.time..", "java.util.concurrent..");

    @ArchTest
    static final ArchRule languagesAreIndependent =
            slices().matching("io.ottla.schemas.(*)").should().notDependOnEachOther();

    @ArchTest
    static final ArchRule packagesFormNoCycle =
            slices().matching("io.ottla.(**)").should().beFreeOfCycles();
}
