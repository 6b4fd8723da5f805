package io.mpreg.network.tcp;

import io.mpreg.wire.text.ListText;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;

/**
 * A TLS configuration of the application server. Jakarta EE has no API for these, so each server's
 * own is called by reflection.
 */
interface ServerTls {

    /**
     * Creates the server's side of a connection. It asks the server each time, so renewed
     * certificates take effect.
     */
    SSLEngine engine() throws SSLException;

    /**
     * Returns the configuration of that name: an {@code ssl} element of Open Liberty, or a {@code
     * server-ssl-context} of WildFly.
     */
    static ServerTls named(String name) {
        return () -> {
            try {
                return System.getProperty("jboss.home.dir") == null
                        ? ofLiberty(name)
                        : ofWildFly(name);
            } catch (ClassNotFoundException e) {
                throw new SSLException(
                        "the server has no TLS; Open Liberty needs the feature transportSecurity",
                        e);
            } catch (ReflectiveOperationException | IllegalArgumentException e) {
                throw new SSLException(Objects.requireNonNullElse(e.getCause(), e).toString(), e);
            }
        };
    }

    private static SSLEngine ofLiberty(String id)
            throws ReflectiveOperationException, SSLException {
        Class<?> type = Class.forName("com.ibm.websphere.ssl.JSSEHelper");
        Object jsse = type.getMethod("getInstance").invoke(null);
        if (!(Boolean) type.getMethod("doesSSLConfigExist", String.class).invoke(jsse, id)) {
            throw new SSLException("the server has no usable ssl element with this id");
        }
        Properties settings =
                (Properties) type.getMethod("getProperties", String.class).invoke(jsse, id);
        Map<String, String> inbound = Map.of("com.ibm.ssl.direction", "inbound");
        SSLContext context =
                (SSLContext)
                        type.getMethod("getSSLContext", Map.class, Properties.class)
                                .invoke(jsse, inbound, settings);
        SSLEngine engine = context.createSSLEngine();
        engine.setUseClientMode(false);
        applyLiberty(settings, engine);
        return engine;
    }

    /** Applies the attributes of an {@code ssl} element that Liberty's context does not carry. */
    static void applyLiberty(Properties settings, SSLEngine engine) {
        if (Boolean.parseBoolean(settings.getProperty("com.ibm.ssl.clientAuthentication"))) {
            engine.setNeedClientAuth(true);
        } else {
            engine.setWantClientAuth(
                    Boolean.parseBoolean(
                            settings.getProperty("com.ibm.ssl.clientAuthenticationSupported")));
        }
        String protocols = settings.getProperty("com.ibm.ssl.protocol", "").strip();
        if (protocols.startsWith("TLSv")) {
            engine.setEnabledProtocols(ListText.of(protocols).words().toArray(String[]::new));
        }
        List<String> ciphers =
                ListText.of(settings.getProperty("com.ibm.ssl.enabledCipherSuites", "")).words();
        if (ciphers.stream().anyMatch(entry -> entry.startsWith("+") || entry.startsWith("-"))) {
            ciphers = filtered(engine.getEnabledCipherSuites(), ciphers);
        }
        if (!ciphers.isEmpty()) {
            engine.setEnabledCipherSuites(ciphers.toArray(String[]::new));
        }
    }

    /* As in Liberty, all removals come before all additions. */
    private static List<String> filtered(String[] enabled, List<String> filters) {
        Set<String> suites = new LinkedHashSet<>(List.of(enabled));
        List<String> added = new ArrayList<>();
        for (String filter : filters) {
            if (filter.matches("\\+\\w+")) {
                added.add(filter.substring(1));
            } else if (filter.matches("-\\w*\\*?")) {
                String removed = filter.substring(1).replace("*", ".*");
                suites.removeIf(suite -> suite.matches(removed));
            } else {
                throw new IllegalArgumentException(
                        "enabledCiphers has '"
                                + filter
                                + "', but its filters are +NAME, -NAME and -PREFIX*");
            }
        }
        suites.addAll(added);
        if (suites.isEmpty()) {
            throw new IllegalArgumentException("enabledCiphers removes all cipher suites");
        }
        return List.copyOf(suites);
    }

    private static SSLEngine ofWildFly(String name)
            throws ReflectiveOperationException, SSLException {
        Class<?> module = ClassLoader.getSystemClassLoader().loadClass("org.jboss.modules.Module");
        Method boot = module.getMethod("getBootModuleLoader");
        Object server =
                boot.getReturnType()
                        .getMethod("loadModule", String.class)
                        .invoke(boot.invoke(null), "org.jboss.as.server");
        ClassLoader loader = (ClassLoader) module.getMethod("getClassLoader").invoke(server);
        Method container =
                loader.loadClass("org.jboss.as.server.CurrentServiceContainer")
                        .getMethod("getServiceContainer");
        Class<?> names = loader.loadClass("org.jboss.msc.service.ServiceName");
        Object serviceName =
                names.getMethod("parse", String.class)
                        .invoke(null, "org.wildfly.security.ssl-context." + name);
        Method find = container.getReturnType().getMethod("getService", names);
        Object service = find.invoke(container.invoke(null), serviceName);
        if (service == null) {
            throw new SSLException("Elytron has no server-ssl-context of this name");
        }
        // At boot, the deployment may start before the context.
        SSLContext context =
                (SSLContext)
                        find.getReturnType()
                                .getMethod("awaitValue", long.class, TimeUnit.class)
                                .invoke(service, 30L, TimeUnit.SECONDS);
        SSLEngine engine = context.createSSLEngine();
        engine.setUseClientMode(false);
        return engine;
    }
}
