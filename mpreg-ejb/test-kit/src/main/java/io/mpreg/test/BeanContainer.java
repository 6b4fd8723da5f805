package io.mpreg.test;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.cdi.MpregExtension;
import io.mpreg.api.cdi.config.ApplicationSettings;
import io.mpreg.api.cdi.node.Application;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.spi.MpregNode;
import io.mpreg.api.spi.NodeRegistry;
import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.se.SeContainer;
import jakarta.enterprise.inject.se.SeContainerInitializer;
import jakarta.enterprise.inject.spi.BeanManager;
import jakarta.enterprise.inject.spi.InjectionTarget;
import java.lang.annotation.Annotation;
import java.lang.reflect.Constructor;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import java.util.function.Supplier;

/** A Java SE container with MPREG's CDI extension, attached to a test node. */
final class BeanContainer implements AutoCloseable {
    /** The registry holds one node, so parallel tests with beans take turns. */
    private static final ReentrantLock TURN = new ReentrantLock(true);

    private final MpregNode node;
    private final SeContainer container;

    private BeanContainer(MpregNode node, SeContainer container) {
        this.node = node;
        this.container = container;
    }

    static BeanContainer start(
            MpregNode node, VirtualPlatform platform, GivenKeys keys, Class<?>... beans) {
        ApplicationSettings settings = ApplicationSettings.read(keys::own);
        ClassLoader loader = Application.contextLoader();
        Supplier<Application> application =
                () ->
                        new Application(
                                "application",
                                settings,
                                platform.clientThreads(),
                                Runnable::run,
                                Codecs.standard(loader));
        if (TURN.isHeldByCurrentThread()) {
            throw MpregException.of(
                    ErrorCode.CONFLICT, "another test node with beans is open; close it first");
        }
        TURN.lock();
        try {
            NodeRegistry.publish(node);
            return new BeanContainer(
                    node,
                    SeContainerInitializer.newInstance()
                            .disableDiscovery()
                            .addExtensions(
                                    extension(
                                            application,
                                            () -> keys.over(Application.configuration())))
                            .addExtensions(new OneReplica())
                            .addBeanClasses(Placeholder.class)
                            .addBeanClasses(beans)
                            .initialize());
        } catch (RuntimeException | Error e) {
            leave(node);
            throw e;
        }
    }

    /** A bean for tests that name none: a container does not start without one. */
    static class Placeholder {}

    /* The constructor takes an internal type, so it is not part of the API. */
    private static MpregExtension extension(
            Supplier<Application> application,
            Supplier<Function<String, Optional<String>>> configuration) {
        try {
            Constructor<MpregExtension> constructor =
                    MpregExtension.class.getDeclaredConstructor(Supplier.class, Supplier.class);
            constructor.setAccessible(true);
            return constructor.newInstance(application, configuration);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("mpreg-test and mpreg-api must have the same version", e);
        }
    }

    <T> T bean(Class<T> type, Annotation... qualifiers) {
        Instance<T> found = container.select(type, qualifiers);
        if (found.isUnsatisfied()) {
            throw MpregRequestException.field(
                    "type",
                    type.getName()
                            + " is not a bean of this test; name its class in @MpregTest(beans = ...) or in TestNode.start");
        }
        return found.get();
    }

    void inject(Object target) {
        inject(target.getClass(), target);
    }

    private <T> void inject(Class<T> type, Object target) {
        BeanManager manager = container.getBeanManager();
        InjectionTarget<T> points =
                manager.getInjectionTargetFactory(manager.createAnnotatedType(type))
                        .createInjectionTarget(null);
        points.inject(type.cast(target), manager.createCreationalContext(null));
    }

    @Override
    public void close() {
        try {
            container.close();
        } finally {
            leave(node);
        }
    }

    private static void leave(MpregNode node) {
        NodeRegistry.withdraw(node);
        TURN.unlock();
    }
}
