package io.mpreg.test;

import io.mpreg.api.cdi.node.Application;
import jakarta.transaction.TransactionManager;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * The JPA providers of the two servers: which one a test has, and the settings that join it to the
 * kit. This class needs neither provider, nor the API of JPA.
 */
final class JpaProviders {
    static final String ECLIPSELINK = "org.eclipse.persistence.jpa.PersistenceProvider";

    static final Map<String, Object> HIBERNATE_SETTINGS =
            Map.of(
                    "hibernate.transaction.jta.platform",
                    "org.hibernate.engine.transaction.jta.platform.internal.JBossStandAloneJtaPlatform",
                    // An entity listener may inject what exists only after the deployment.
                    "hibernate.delay_cdi_access",
                    "true");

    private static final String HIBERNATE = "org.hibernate.jpa.HibernatePersistenceProvider";
    private static final String CONTROLLER =
            "org.eclipse.persistence.transaction.JTATransactionController";
    private static final String HIBERNATE_JAR = "org.hibernate.orm:hibernate-core";
    private static final String ECLIPSELINK_JAR =
            "org.eclipse.persistence:org.eclipse.persistence.jpa";

    private JpaProviders() {}

    /** Returns the class of the provider for a unit that names none. */
    static Optional<String> usual(GivenKeys keys) {
        return keys.application()
                .apply("jakarta.persistence.provider")
                .or(
                        () ->
                                Stream.of(HIBERNATE, ECLIPSELINK)
                                        .filter(JpaProviders::exists)
                                        .findFirst());
    }

    private static boolean exists(String type) {
        return Application.contextLoader().getResource(type.replace('.', '/') + ".class") != null;
    }

    static String whatToAdd(Optional<String> missing) {
        String jar =
                switch (missing.orElse("")) {
                    case HIBERNATE -> HIBERNATE_JAR;
                    case ECLIPSELINK -> ECLIPSELINK_JAR;
                    case "" ->
                            HIBERNATE_JAR
                                    + " for WildFly or "
                                    + ECLIPSELINK_JAR
                                    + " for Open Liberty";
                    case String other -> "the library of " + other;
                };
        return "its JPA provider is not on the class path, so add " + jar + " with the scope test";
    }

    /** Gives EclipseLink the kit's transaction manager, and returns the settings of one factory. */
    static Map<String, Object> eclipseLinkSettings(DeclaredUnit unit, boolean local) {
        try {
            Class.forName(CONTROLLER, true, Application.contextLoader())
                    .getMethod("setDefaultTransactionManager", TransactionManager.class)
                    .invoke(null, TestTransactions.manager());
        } catch (ReflectiveOperationException e) {
            throw unit.refusal("this EclipseLink cannot join JTA, so use version 4.0: " + e);
        }
        Map<String, Object> settings = new HashMap<>();
        settings.put("eclipselink.target-server", local ? "None" : CONTROLLER);
        // Factories with one session name would share their cache.
        settings.put("eclipselink.session-name", unit.name() + "-" + UUID.randomUUID());
        settings.put("eclipselink.deploy-on-startup", "true");
        // Its own logger writes to the standard output, which even a quiet build shows.
        if (!unit.properties().containsKey("eclipselink.logging.logger")) {
            settings.put("eclipselink.logging.logger", "JavaLogger");
        }
        if (!"static".equals(unit.properties().get("eclipselink.weaving"))) {
            settings.put("eclipselink.weaving", "false");
        }
        return settings;
    }
}
