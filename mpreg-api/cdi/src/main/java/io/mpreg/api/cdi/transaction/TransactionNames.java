package io.mpreg.api.cdi.transaction;

import javax.naming.InitialContext;
import javax.naming.NamingException;

/** The JNDI names of the server's transaction service. */
final class TransactionNames {

    private TransactionNames() {}

    /** Looks a service up. On WildFly, an EJB module has {@code java:comp} only within an EJB. */
    @SuppressWarnings("BanJNDI") // constant names
    static Object lookUp(String service) throws NamingException {
        try {
            return InitialContext.doLookup("java:comp/" + service);
        } catch (NamingException standard) {
            try {
                return InitialContext.doLookup("java:jboss/" + service);
            } catch (NamingException anotherServer) {
                throw standard;
            }
        }
    }
}
