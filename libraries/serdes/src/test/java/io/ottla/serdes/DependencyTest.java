package io.ottla.serdes;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;

@AnalyzeClasses(packages = "io.ottla.serdes", importOptions = ImportOption.DoNotIncludeTests.class)
class DependencyTest {
    @ArchTest
    static final ArchRule usesNoInternalPackages = noClasses()
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("..internal..", "..internals..", "org.apache.kafka.common.utils..");

    /** The command line uses the client without the libraries of the formats. */
    @ArchTest
    static final ArchRule registryClientNeedsNoFormat = noClasses()
            .that()
            .resideInAPackage("io.ottla.serdes.registry")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("io.ottla.serdes", "..avro..", "..protobuf..", "io.ottla.serdes.json", "com.github..");

    @ArchTest
    static final ArchRule packagesFormNoCycle =
            slices().matching("io.ottla.(**)").should().beFreeOfCycles();
}
