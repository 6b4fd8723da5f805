package io.mpreg.web;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;

/** The dependency rules of the web module. */
@AnalyzeClasses(packages = "io.mpreg.web", importOptions = ImportOption.DoNotIncludeTests.class)
class ArchitectureTest {

    @ArchTest
    static final ArchRule theWebSeesOnlyThePortOfTheEngine =
            noClasses()
                    .should()
                    .dependOnClassesThat(
                            resideInAPackage("io.mpreg.engine..")
                                    .and(resideOutsideOfPackage("io.mpreg.engine.transport.spi"))
                                    .and(resideOutsideOfPackage("io.mpreg.engine.admin.spi")));

    @ArchTest
    static final ArchRule socketsKnowNothingOfClientSessions =
            noClasses()
                    .that()
                    .resideInAPackage("io.mpreg.web.socket")
                    .should()
                    .dependOnClassesThat()
                    .resideInAnyPackage(
                            "io.mpreg.ejb..",
                            "io.mpreg.network..",
                            "io.mpreg.web.endpoint",
                            "io.mpreg.web.security");

    @ArchTest
    static final ArchRule theWebMakesNoThreadsAndAsksNoClock =
            noClasses()
                    .should()
                    .dependOnClassesThat()
                    .haveNameMatching(
                            "java\\.lang\\.Thread|java\\.util\\.Timer"
                                    + "|java\\.util\\.concurrent\\.Executors")
                    .orShould()
                    .callMethod(System.class, "nanoTime")
                    .orShould()
                    .callMethod(System.class, "currentTimeMillis");
}
