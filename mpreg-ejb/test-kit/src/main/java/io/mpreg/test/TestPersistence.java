package io.mpreg.test;

import io.mpreg.api.MpregConfigException;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.spi.AfterDeploymentValidation;
import jakarta.enterprise.inject.spi.Annotated;
import jakarta.enterprise.inject.spi.AnnotatedParameter;
import jakarta.enterprise.inject.spi.Extension;
import jakarta.enterprise.inject.spi.InjectionPoint;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.Persistence;
import jakarta.persistence.PersistenceContext;
import jakarta.persistence.PersistenceContextType;
import jakarta.persistence.PersistenceUnit;
import jakarta.persistence.SynchronizationType;
import jakarta.persistence.spi.PersistenceProviderResolverHolder;
import java.lang.annotation.Annotation;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import javax.naming.NamingException;
import org.jboss.weld.environment.se.Weld;
import org.jboss.weld.injection.spi.JpaInjectionServices;
import org.jboss.weld.injection.spi.ResourceReferenceFactory;
import org.jboss.weld.injection.spi.helpers.SimpleResourceReference;

/**
 * The persistence units that one node's beans inject, by the JPA provider on the class path.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class TestPersistence implements JpaInjectionServices, Extension {
    private final ClassLoader loader;
    private final NamedDataSources dataSources;
    private final Set<DeclaredUnit> injected = new HashSet<>();
    private final Map<DeclaredUnit, EntityManagerFactory> factories = new HashMap<>();

    private TestPersistence(ClassLoader loader, NamedDataSources dataSources) {
        this.loader = loader;
        this.dataSources = dataSources;
    }

    /** Adds JPA to a container. Tests without JPA never load this class. */
    static void addTo(Weld container, ClassLoader loader, NamedDataSources dataSources) {
        TestPersistence persistence = new TestPersistence(loader, dataSources);
        container.addServices(persistence).addExtensions(persistence);
    }

    @Override
    public ResourceReferenceFactory<EntityManager> registerPersistenceContextInjectionPoint(
            InjectionPoint point) {
        PersistenceContext wanted = annotation(point, PersistenceContext.class);
        if (wanted.type() == PersistenceContextType.EXTENDED
                || wanted.synchronization() == SynchronizationType.UNSYNCHRONIZED) {
            throw refusal(
                    point.getMember()
                            + " is an extended or unsynchronized persistence context, which the test kit lacks");
        }
        Supplier<EntityManagerFactory> factory = register(wanted.unitName());
        return () -> new SimpleResourceReference<>(TransactionEntityManager.of(factory.get()));
    }

    @Override
    public ResourceReferenceFactory<EntityManagerFactory> registerPersistenceUnitInjectionPoint(
            InjectionPoint point) {
        Supplier<EntityManagerFactory> factory =
                register(annotation(point, PersistenceUnit.class).unitName());
        return () -> new SimpleResourceReference<>(factory.get());
    }

    private static <A extends Annotation> A annotation(InjectionPoint point, Class<A> type) {
        Annotated place = point.getAnnotated();
        return (place instanceof AnnotatedParameter<?> ofSetter
                        ? ofSetter.getDeclaringCallable()
                        : place)
                .getAnnotation(type);
    }

    private synchronized Supplier<EntityManagerFactory> register(String name) {
        DeclaredUnit unit = DeclaredUnit.find(loader, name);
        injected.add(unit);
        return () -> factory(unit);
    }

    /* As in a server, the tables exist before the first transaction. */
    synchronized void deployed(@Observes AfterDeploymentValidation event) {
        injected.forEach(this::factory);
    }

    private synchronized EntityManagerFactory factory(DeclaredUnit unit) {
        return factories.computeIfAbsent(unit, this::open);
    }

    private EntityManagerFactory open(DeclaredUnit unit) {
        if (PersistenceProviderResolverHolder.getPersistenceProviderResolver()
                .getPersistenceProviders()
                .isEmpty()) {
            throw refusal(
                    "the beans use JPA, so add org.hibernate.orm:hibernate-core with the scope test");
        }
        try {
            return Persistence.createEntityManagerFactory(
                    unit.name(),
                    Map.of(
                            "jakarta.persistence.transactionType",
                            "JTA",
                            "jakarta.persistence.jtaDataSource",
                            dataSources.lookUp(unit.dataSource()),
                            "hibernate.transaction.jta.platform",
                            "org.hibernate.engine.transaction.jta.platform.internal.JBossStandAloneJtaPlatform"));
        } catch (NamingException e) {
            throw refusal("persistence unit '" + unit.name() + "': " + e.getMessage());
        }
    }

    private static MpregConfigException refusal(String problem) {
        return MpregConfigException.of(List.of(problem));
    }

    @Override
    public synchronized void cleanup() {
        factories.values().forEach(EntityManagerFactory::close);
        factories.clear();
    }
}
