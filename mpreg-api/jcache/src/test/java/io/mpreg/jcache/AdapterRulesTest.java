package io.mpreg.jcache;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import org.junit.jupiter.api.Test;

/** The rules that keep the provider a thin adapter. */
class AdapterRulesTest {
    private static final JavaClasses PROVIDER =
            new ClassFileImporter()
                    .withImportOption(new ImportOption.DoNotIncludeTests())
                    .importPackages("io.mpreg.jcache");

    @Test
    void theProviderUsesOnlyThePublicApiAndJCache() {
        classes()
                .should()
                .onlyDependOnClassesThat()
                .resideInAnyPackage(
                        "io.mpreg.jcache..",
                        "io.mpreg.api",
                        "io.mpreg.api.cache",
                        "io.mpreg.api.codec",
                        "io.mpreg.api.spi",
                        "io.mpreg.api.topic",
                        "io.mpreg.client",
                        "java..",
                        "javax.cache..",
                        "javax.management",
                        "org.jspecify.annotations")
                .check(PROVIDER);
    }

    @Test
    void itsPackagesFormNoCycle() {
        slices().matching("io.mpreg.(**)").should().beFreeOfCycles().check(PROVIDER);
    }
}
