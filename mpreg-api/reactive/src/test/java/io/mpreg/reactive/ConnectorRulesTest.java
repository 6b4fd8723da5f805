package io.mpreg.reactive;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;

import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import org.junit.jupiter.api.Test;

/** The rule that keeps the connector a thin adapter. */
class ConnectorRulesTest {

    @Test
    void theConnectorUsesOnlyThePublicApiAndTheStandards() {
        classes()
                .should()
                .onlyDependOnClassesThat(
                        resideInAnyPackage(
                                        "io.mpreg.reactive",
                                        "io.mpreg.api..",
                                        "io.mpreg.client",
                                        "jakarta..",
                                        "java..",
                                        "org.eclipse.microprofile..",
                                        "org.reactivestreams",
                                        "org.jspecify.annotations")
                                .and(not(resideInAPackage("io.mpreg.api.cdi.."))))
                .check(
                        new ClassFileImporter()
                                .withImportOption(new ImportOption.DoNotIncludeTests())
                                .importPackages("io.mpreg.reactive"));
    }
}
