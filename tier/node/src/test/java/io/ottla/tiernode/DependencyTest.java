package io.ottla.tiernode;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;

@AnalyzeClasses(packages = "io.ottla.tiernode", importOptions = ImportOption.DoNotIncludeTests.class)
class DependencyTest {
    @ArchTest
    static final ArchRule usesOnlyTheBrokerOfTheKafkaPort =
            noClasses().should().dependOnClassesThat().haveNameMatching("io[.]ottla[.]protocol[.](?!Broker$).*");

    @ArchTest
    static final ArchRule usesOnlyTheStoreOfTheRegistry =
            noClasses().should().dependOnClassesThat().haveNameMatching("io[.]ottla[.]registry[.](?!store[.]).*");
}
