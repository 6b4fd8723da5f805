package io.mpreg.ejb;

import static org.assertj.core.api.Assertions.assertThat;

import io.mpreg.api.spi.BridgePublication;
import io.mpreg.api.spi.MpregNode;
import io.mpreg.engine.node.LocalNode;
import io.mpreg.engine.system.NodeIdentity;
import io.mpreg.engine.system.NodeSettings;
import io.mpreg.executor.ServerPlatform;
import io.mpreg.executor.WorkerSettings;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.ref.WeakReference;
import java.lang.runtime.ObjectMethods;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node holds nothing of an application that has gone, so that its classes can be unloaded. */
class GoneApplicationTest {

    private static final String APPLICATION = "io.mpreg.ejb.app.";

    @TempDir Path folder;
    private ServerPlatform platform;
    private LocalNode node;

    @BeforeEach
    void start() {
        platform = new ServerPlatform(new WorkerSettings(4, 16, 1000), Thread::new);
        node =
                LocalNode.start(
                        NodeSettings.defaults(new NodeIdentity("n", "c"), folder),
                        platform.platform());
        node.onApplicationStopped(platform::renewThreads);
    }

    @AfterEach
    void stop() {
        node.close();
        platform.close();
    }

    /** The class loader of an application: it has the classes with some names, and no others. */
    private static final class Deployment extends URLClassLoader {

        private final List<String> own;

        Deployment(List<String> own) {
            super(
                    new URL[] {place(GoneApplicationTest.class), place(MpregNode.class)},
                    GoneApplicationTest.class.getClassLoader());
            this.own = own;
        }

        private static URL place(Class<?> type) {
            return type.getProtectionDomain().getCodeSource().getLocation();
        }

        @Override
        protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            if (own.stream().noneMatch(name::startsWith)) {
                return super.loadClass(name, resolve);
            }
            synchronized (getClassLoadingLock(name)) {
                Class<?> loaded = findLoadedClass(name);
                return loaded != null ? loaded : findClass(name);
            }
        }
    }

    /** Runs an application on a thread of its own, as a server does. */
    private static WeakReference<ClassLoader> run(String name, MpregNode node, String... own)
            throws Exception {
        Deployment deployment = new Deployment(List.of(own));
        AtomicReference<Throwable> failure = new AtomicReference<>();
        Thread thread = new Thread(() -> use(deployment, name, node));
        thread.setUncaughtExceptionHandler((of, e) -> failure.set(e));
        thread.setContextClassLoader(deployment);
        thread.start();
        thread.join(60_000);
        assertThat(failure.get()).isNull();
        assertThat(thread.isAlive()).isFalse();
        return new WeakReference<>(deployment);
    }

    @SuppressWarnings("unchecked") // the application classes are loaded by name
    private static void use(Deployment deployment, String name, MpregNode node) {
        try {
            Object application =
                    deployment.loadClass(APPLICATION + name).getDeclaredConstructor().newInstance();
            if (application instanceof Runnable alone) {
                alone.run();
            } else {
                ((Consumer<MpregNode>) application).accept(node);
            }
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    /* The JDK softly holds the last type of a deployment for which it has linked a record's methods. */
    private static void displaceRecordCache() {
        MethodHandles.Lookup lookup = MethodHandles.lookup();
        try (Deployment next = new Deployment(List.of(APPLICATION))) {
            Class<?> type = next.loadClass(APPLICATION + "Shop");
            MethodHandle getter = MethodHandles.empty(MethodType.methodType(type, type));
            for (String method : List.of("equals", "hashCode", "toString")) {
                ObjectMethods.bootstrap(lookup, method, MethodHandle.class, type, "next", getter);
            }
        } catch (Throwable e) {
            throw new IllegalStateException(e);
        }
    }

    private static void assertUnloaded(WeakReference<ClassLoader> gone) throws Exception {
        for (int i = 0; i < 200 && gone.get() != null; i++) {
            displaceRecordCache();
            System.gc();
            Thread.sleep(20);
        }
        String dump = System.getProperty("mpreg.test.dump", "");
        if (gone.get() != null && !dump.isEmpty()) {
            java.lang.management.ManagementFactory.getPlatformMXBean(
                            com.sun.management.HotSpotDiagnosticMXBean.class)
                    .dumpHeap(dump, true);
        }
        assertThat(gone.get()).as("the class loader of an application that has gone").isNull();
    }

    @Test
    void anApplicationThatSharesTheApiIsUnloaded() throws Exception {
        assertUnloaded(run("Shop", node, APPLICATION));
    }

    @Test
    void anApplicationWithItsOwnCopyOfTheApiIsUnloaded() throws Exception {
        try (BridgePublication bridge = BridgePublication.publish(node)) {
            assertThat(bridge.isPublished()).isTrue();
            assertUnloaded(
                    run(
                            "BridgedShop",
                            node,
                            APPLICATION,
                            "io.mpreg.api.",
                            "io.mpreg.client.",
                            "io.mpreg.concurrent.",
                            "io.mpreg.wire."));
        }
    }
}
