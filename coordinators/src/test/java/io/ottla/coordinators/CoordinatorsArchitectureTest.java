package io.ottla.coordinators;

import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import io.ottla.actors.ArchitectureTest;

/** The coordinators follow the rules of the module below them. */
@AnalyzeClasses(packages = "io.ottla.coordinators", importOptions = ImportOption.DoNotIncludeTests.class)
class CoordinatorsArchitectureTest {
    @ArchTest
    static final ArchRule KAFKAS_REQUESTS_STAY_IN_PROTOCOL = ArchitectureTest.KAFKAS_REQUESTS_STAY_IN_PROTOCOL;

    @ArchTest
    static final ArchRule STATE_IS_PURE = ArchitectureTest.STATE_IS_PURE;

    @ArchTest
    static final ArchRule PACKAGES_FORM_NO_CYCLE = ArchitectureTest.PACKAGES_FORM_NO_CYCLE;
}
