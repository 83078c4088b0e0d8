package io.ottla.admin;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;

@AnalyzeClasses(packages = "io.ottla.admin", importOptions = ImportOption.DoNotIncludeTests.class)
class DependencyTest {
    @ArchTest
    static final ArchRule reachesBrokersByTheClientApiAlone = noClasses()
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage(
                    "io.ottla.actors..",
                    "io.ottla.protocol..",
                    "io.ottla.storage..",
                    "io.ottla.server..",
                    "io.ottla.web..",
                    "io.ottla.http..",
                    "io.ottla.registry..",
                    "akka..");

    @ArchTest
    static final ArchRule packagesFormNoCycle =
            slices().matching("io.ottla.(**)").should().beFreeOfCycles();
}
