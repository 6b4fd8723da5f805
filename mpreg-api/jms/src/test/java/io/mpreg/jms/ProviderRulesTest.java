package io.mpreg.jms;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import org.junit.jupiter.api.Test;

/** The rules that keep the provider a thin adapter. */
class ProviderRulesTest {

    private static final JavaClasses PROVIDER =
            new ClassFileImporter()
                    .withImportOption(new ImportOption.DoNotIncludeTests())
                    .importPackages("io.mpreg.jms");

    @Test
    void theProviderUsesOnlyThePublicApiAndJakartaMessaging() {
        classes()
                .should()
                .onlyDependOnClassesThat()
                .resideInAnyPackage(
                        "io.mpreg.jms..",
                        "io.mpreg.api..",
                        "io.mpreg.client",
                        "jakarta.jms",
                        "jakarta.resource..",
                        "jakarta.transaction",
                        "javax.security.auth",
                        "java..",
                        "javax.naming..",
                        "javax.transaction.xa",
                        "org.jspecify.annotations")
                .check(PROVIDER);
    }

    @Test
    void onlyTheAdapterNeedsAServer() {
        noClasses()
                .that()
                .resideOutsideOfPackage("io.mpreg.jms.adapter")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage(
                        "jakarta.resource..", "jakarta.transaction", "io.mpreg.jms.adapter")
                .check(PROVIDER);
    }

    @Test
    void theProviderNeedsNoCdi() {
        noClasses()
                .should()
                .dependOnClassesThat()
                .resideInAPackage("io.mpreg.api.cdi..")
                .check(PROVIDER);
    }

    @Test
    void itsPackagesFormNoCycle() {
        slices().matching("io.mpreg.(**)").should().beFreeOfCycles().check(PROVIDER);
    }
}
