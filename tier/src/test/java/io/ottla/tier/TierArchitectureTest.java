package io.ottla.tier;

import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import io.ottla.actors.ArchitectureTest;

/** Tiered storage follows the rules of the module below it. */
@AnalyzeClasses(packages = "io.ottla.tier", importOptions = ImportOption.DoNotIncludeTests.class)
class TierArchitectureTest {
    @ArchTest
    static final ArchRule STATE_IS_PURE = ArchitectureTest.STATE_IS_PURE;

    @ArchTest
    static final ArchRule PACKAGES_FORM_NO_CYCLE = ArchitectureTest.PACKAGES_FORM_NO_CYCLE;
}
