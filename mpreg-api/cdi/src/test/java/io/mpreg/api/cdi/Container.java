package io.mpreg.api.cdi;

import io.mpreg.api.cdi.config.ApplicationSettings;
import io.mpreg.api.cdi.node.Application;
import io.mpreg.api.cdi.node.ApplicationHost;
import io.mpreg.api.codec.Codecs;
import io.mpreg.api.config.Configuration;
import io.mpreg.client.ClientThreads;
import jakarta.enterprise.inject.se.SeContainer;
import jakarta.enterprise.inject.se.SeContainerInitializer;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Starts Java SE containers with the extension. */
public final class Container {

    private Container() {}

    public static SeContainer of(Class<?>... beans) {
        return of(Map.of(), beans);
    }

    public static SeContainer of(Map<String, String> settings, Class<?>... beans) {
        return of(
                new MpregExtension(() -> application(settings), () -> configuration(settings)),
                beans);
    }

    static SeContainer of(ApplicationHost host, Class<?>... beans) {
        return of(
                new MpregExtension(
                        () -> application(Map.of()), () -> configuration(Map.of()), host),
                beans);
    }

    static SeContainer of(MpregExtension extension, Class<?>... beans) {
        return SeContainerInitializer.newInstance()
                .disableDiscovery()
                // As in a server, extensions still hear of injection points after the start.
                .addProperty("org.jboss.weld.bootstrap.allowOptimizedCleanup", false)
                .addExtensions(extension)
                .addBeanClasses(beans)
                .initialize();
    }

    private static Function<String, Optional<String>> configuration(Map<String, String> settings) {
        Configuration rest = Configuration.of(Container.class.getClassLoader());
        return key -> Optional.ofNullable(settings.get(key)).or(() -> rest.apply(key));
    }

    private static Application application(Map<String, String> settings) {
        return new Application(
                "application",
                ApplicationSettings.read(key -> Optional.ofNullable(settings.get(key))),
                ClientThreads.own(),
                Runnable::run,
                Codecs.standard(Container.class.getClassLoader()));
    }
}
