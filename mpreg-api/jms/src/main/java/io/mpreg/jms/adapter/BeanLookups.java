package io.mpreg.jms.adapter;

import io.mpreg.jms.destination.Destinations;
import io.mpreg.jms.destination.MpregDestination;
import io.mpreg.jms.error.JmsErrors;
import jakarta.jms.Destination;
import jakarta.jms.JMSException;
import java.util.List;
import java.util.Optional;
import javax.naming.InitialContext;
import javax.naming.NamingException;

/**
 * The objects that a bean's activation properties name in JNDI. Only the thread of the activation
 * sees the names of the bean's application.
 */
final class BeanLookups {

    private static final String FACTORY = "connectionFactoryLookup";

    private BeanLookups() {}

    /**
     * Returns the bean's properties, and those of its factory, or else the adapter, for the rest.
     */
    static Settings inherit(Settings bean, Settings adapter) {
        Settings own = bean.over(adapter);
        if (bean.text(FACTORY).isEmpty()) {
            return own;
        }
        if (!(find(bean.text(FACTORY)).orElse(null) instanceof ServerConnectionFactory factory)) {
            throw bean.wrong(FACTORY, "bind a connection factory of this adapter to that name");
        }
        Settings inherited = bean.over(factory.settings());
        if (isPrivate(bean.text(FACTORY)) && !Login.of(inherited).equals(Login.of(own))) {
            throw bean.wrong(
                    FACTORY,
                    "recovery cannot look up a name of the application to learn that login; use"
                            + " a name of the server, or set the login on the bean");
        }
        return inherited;
    }

    /** Returns the bean's login, without the names of its application. */
    static Login loginForRecovery(Settings bean, Settings adapter) {
        return Login.of(
                isPrivate(bean.text(FACTORY)) ? bean.over(adapter) : inherit(bean, adapter));
    }

    private static boolean isPrivate(String name) {
        return name.matches("java:(comp|module|app)/.*");
    }

    static MpregDestination destination(Settings settings, BeanSettings bean) throws JMSException {
        // Liberty fills destination with a description of the object that the other one names.
        boolean bound = !settings.text("destinationLookup").isEmpty();
        String property = bound ? "destinationLookup" : "destination";
        String name = settings.text(property);
        if (name.isEmpty()) {
            throw JmsErrors.invalidDestination(
                    "the bean names no queue or topic; set its destinationLookup");
        }
        MpregDestination destination;
        if (find(name).orElse(null) instanceof Destination found) {
            destination = Destinations.of(found);
        } else if (bound || name.startsWith("java:")) {
            throw JmsErrors.invalidDestination(
                    "the server has no queue or topic with the JNDI name '"
                            + name
                            + "'; define it, as `mpreg jms configure` does");
        } else {
            destination =
                    bean.topic().orElse(false)
                            ? Destinations.topic(name)
                            : Destinations.queue(name);
        }
        if (bean.topic().orElse(destination.isTopic()) != destination.isTopic()) {
            throw settings.wrong(
                    "destinationType",
                    "'" + name + "' is a " + (destination.isTopic() ? "topic" : "queue"));
        }
        return destination;
    }

    @SuppressWarnings("BanJNDI") // only the server's own names, from the bean's deployment
    private static Optional<Object> find(String name) {
        // A name such as ldap://host would be a request to that host.
        boolean relative = name.indexOf(':') < 0;
        if (!relative && !name.startsWith("java:")) {
            return Optional.empty();
        }
        for (String candidate : relative ? List.of(name, "java:comp/env/" + name) : List.of(name)) {
            try {
                return Optional.ofNullable(InitialContext.doLookup(candidate));
            } catch (NamingException e) {
                System.getLogger(BeanLookups.class.getName())
                        .log(System.Logger.Level.DEBUG, "a name is not bound", e);
            }
        }
        return Optional.empty();
    }
}
