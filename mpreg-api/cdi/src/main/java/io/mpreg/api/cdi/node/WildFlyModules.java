package io.mpreg.api.cdi.node;

import io.mpreg.api.cdi.security.VendorApi;
import java.lang.reflect.Method;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.naming.NamingException;

/**
 * The context of a module of an EAR on WildFly. The server starts the CDI beans of an EAR on a
 * thread that belongs to none of its modules, and no standard API leads into one. This takes the
 * steps by which WildFly's own CDI integration enters a module.
 */
final class WildFlyModules {

    private static final String DEPLOYMENT = "deployment.";

    /** Work that needs JNDI. */
    interface Lookup<T> {
        T run() throws NamingException;
    }

    private WildFlyModules() {}

    /**
     * Runs work in a module of the deployment that a class loader belongs to. It prefers a web
     * module, which sees the classes of the others and has {@code java:comp}.
     *
     * @return empty on another server
     */
    static <T> Optional<T> within(ClassLoader loader, Lookup<T> work)
            throws NamingException, ReflectiveOperationException {
        String name = String.valueOf(loader.getName());
        if (!name.startsWith(DEPLOYMENT)
                || !loader.getClass().getName().startsWith("org.jboss.modules.")) {
            return Optional.empty();
        }
        VendorApi server = VendorApi.ofModule("org.jboss.as.server", "org.jboss.as.server.");
        Object module = module(server, name.substring(DEPLOYMENT.length()));
        Method setupActions =
                VendorApi.ofModule("org.jboss.as.weld", "org.jboss.as.weld.deployment.processors.")
                        .type("WeldDeploymentProcessor")
                        .getDeclaredMethod(
                                "getSetupActions", server.type("deployment.DeploymentUnit"));
        setupActions.setAccessible(true);
        List<?> actions = (List<?>) setupActions.invoke(null, module);
        Deque<Object> entered = new ArrayDeque<>();
        try {
            for (Object action : actions) {
                server.method("deployment.SetupAction", "setup", Map.class)
                        .invoke(action, Map.of());
                entered.push(action);
            }
            return Optional.of(work.run());
        } finally {
            for (Object action : entered) {
                server.method("deployment.SetupAction", "teardown", Map.class)
                        .invoke(action, Map.of());
            }
        }
    }

    /* The class loader of a module is called "shop.ear.beans.jar". */
    private static Object module(VendorApi server, String loaderName)
            throws ReflectiveOperationException {
        VendorApi services = new VendorApi(server.loader(), "org.jboss.msc.service.");
        Object service =
                services.method(
                                "ServiceRegistry",
                                "getRequiredService",
                                services.type("ServiceName"))
                        .invoke(
                                server.method("CurrentServiceContainer", "getServiceContainer")
                                        .invoke(null),
                                server.method(
                                                "deployment.Services",
                                                "deploymentUnitName",
                                                String.class)
                                        .invoke(
                                                null,
                                                loaderName.replaceFirst(
                                                        "(?i)(\\.ear)\\..+\\.[jw]ar$", "$1")));
        Object deployment = services.method("ServiceController", "getValue").invoke(service);
        List<?> modules =
                (List<?>)
                        server.method(
                                        "deployment.Attachable",
                                        "getAttachmentList",
                                        server.type("deployment.AttachmentKey"))
                                .invoke(
                                        deployment,
                                        server.type("deployment.Attachments")
                                                .getField("SUB_DEPLOYMENTS")
                                                .get(null));
        Method name = server.method("deployment.DeploymentUnit", "getName");
        for (String type : List.of(".war", ".jar")) {
            for (Object module : modules) {
                if (String.valueOf(name.invoke(module)).endsWith(type)) {
                    return module;
                }
            }
        }
        return deployment;
    }
}
