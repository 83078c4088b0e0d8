package io.ottla.web;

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

@AnalyzeClasses(packages = "io.ottla.web", importOptions = ImportOption.DoNotIncludeTests.class)
class DependencyTest {
    @ArchTest
    static final ArchRule knowsNeitherTheBrokerNorAnyPart =
            noClasses().should().dependOnClassesThat().haveNameMatching("io[.]ottla[.](?!(web|keys|text|limits)[.]).*");

    @ArchTest
    static final ArchRule figuresAreReadWithoutAkka = noClasses()
            .that()
            .resideInAPackage("io.ottla.web.metrics")
            .and()
            .haveSimpleNameNotContaining("Routes")
            .and()
            .haveSimpleNameNotContaining("ScrapeFormat")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("akka..");

    @ArchTest
    static final ArchRule theServerDoesNotDependOnItsSubpackages = noClasses()
            .that()
            .resideInAPackage("io.ottla.web")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("io.ottla.web.*..");

    @ArchTest
    static final ArchRule onlyFormatsHaveAJsonMapper = noClasses()
            .that()
            .haveNameNotMatching(".*[.](Json)")
            .should()
            .callCodeUnitWhere(
                    target(owner(assignableTo(ObjectMapper.class))).and(target(nameMatching("<init>|builder"))));

    @ArchTest
    static final ArchRule packagesFormNoCycle =
            slices().matching("io.ottla.(**)").should().beFreeOfCycles();
}
