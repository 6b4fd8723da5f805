package io.mpreg.api.cdi.security;

import io.mpreg.api.spi.Identity;
import io.mpreg.api.spi.ServerRuntime;
import java.lang.reflect.Method;
import java.security.PrivilegedAction;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.Hashtable;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import javax.naming.InvalidNameException;
import javax.naming.ldap.LdapName;
import javax.security.auth.Subject;
import javax.security.auth.login.LoginContext;
import javax.security.auth.login.LoginException;
import org.jspecify.annotations.Nullable;

/** Open Liberty's security context: subjects from a JAAS hashtable login. */
final class LibertySecurity implements ServerSecurity {
    private static final System.Logger LOG = System.getLogger(LibertySecurity.class.getName());
    private static final String SUBJECTS = "websphere.security.auth.WSSubject";
    private static final String CREDENTIAL = "websphere.security.cred.WSCredential";
    private static final String REGISTRY = "websphere.security.UserRegistry";
    private static final String ATTRIBUTE = "com.ibm.wsspi.security.cred.";

    /** Liberty's realm if the server has no user registry. */
    private static final String DEFAULT_REALM = "defaultRealm";

    private final VendorApi api;
    private final Method callerSubject;
    private final Method doAs;
    private final Method isAnonymous;
    private final Method userName;
    private final Method realmName;
    private final Method groupIds;

    private LibertySecurity(VendorApi api) throws ReflectiveOperationException {
        this.api = api;
        callerSubject = api.method(SUBJECTS, "getCallerSubject");
        doAs = api.method(SUBJECTS, "doAs", Subject.class, PrivilegedAction.class, boolean.class);
        isAnonymous = api.method(CREDENTIAL, "isUnauthenticated");
        userName = api.method(CREDENTIAL, "getSecurityName");
        realmName = api.method(CREDENTIAL, "getRealmName");
        groupIds = api.method(CREDENTIAL, "getGroupIds");
    }

    static Optional<ServerSecurity> find(@Nullable ClassLoader loader) {
        try {
            return Optional.of(new LibertySecurity(new VendorApi(loader, "com.ibm.")));
        } catch (ClassNotFoundException withoutSecurity) {
            return Optional.empty();
        } catch (ReflectiveOperationException e) {
            ServerRuntime.missingOnLiberty(e, "the callers of applications count as anonymous");
            return Optional.empty();
        }
    }

    @Override
    public Identity caller() {
        if (VendorApi.call(callerSubject, null) instanceof Subject subject) {
            for (Object credential : subject.getPublicCredentials(userName.getDeclaringClass())) {
                if (!(Boolean) VendorApi.get(isAnonymous, credential)) {
                    return identity(credential);
                }
            }
        }
        return Identity.NONE;
    }

    private Identity identity(Object credential) {
        String realm = String.valueOf(VendorApi.call(realmName, credential));
        Set<String> groups = new HashSet<>();
        if (VendorApi.call(groupIds, credential) instanceof List<?> ids) {
            ids.forEach(id -> groups.add(groupName((String) id, realm)));
        }
        return new Identity((String) VendorApi.get(userName, credential), groups);
    }

    /**
     * Returns the name in an access id {@code group:REALM/NAME}; of an LDAP name, its first value.
     */
    static String groupName(String id, String realm) {
        String prefix = "group:" + realm + "/";
        String name = id.startsWith(prefix) ? id.substring(prefix.length()) : id;
        if (name.indexOf(',') < 0) {
            return name;
        }
        try {
            LdapName path = new LdapName(name);
            return path.getRdn(path.size() - 1).getValue().toString();
        } catch (InvalidNameException plainName) {
            return name;
        }
    }

    @Override
    public Login login(Identity user) {
        return assertUser(user.user(), user.user(), user.roles());
    }

    @Override
    public Optional<Login> loginByCertificate(X509Certificate[] chain) {
        try {
            Object users = registry();
            String name =
                    (String)
                            api.method(REGISTRY, "mapCertificate", X509Certificate[].class)
                                    .invoke(users, (Object) chain);
            String id =
                    (String)
                            api.method(REGISTRY, "getUniqueUserId", String.class)
                                    .invoke(users, name);
            List<?> groups =
                    (List<?>)
                            api.method(REGISTRY, "getUniqueGroupIds", String.class)
                                    .invoke(users, id);
            return Optional.of(assertUser(name, id, groups));
        } catch (ReflectiveOperationException e) {
            LOG.log(System.Logger.Level.DEBUG, "a certificate maps to no user", e);
            return Optional.empty();
        }
    }

    private Object registry() throws ReflectiveOperationException {
        Object registry =
                api.method(
                                "wsspi.security.registry.RegistryHelper",
                                "getUserRegistry",
                                String.class)
                        .invoke(null, new Object[1]);
        if (registry == null) {
            throw new ReflectiveOperationException("the server has no user registry");
        }
        return registry;
    }

    private String realm() {
        try {
            return (String) api.method(REGISTRY, "getRealm").invoke(registry());
        } catch (ReflectiveOperationException noRegistry) {
            return DEFAULT_REALM;
        }
    }

    @SuppressWarnings("JdkObsolete") // the login module looks for a Hashtable
    private Login assertUser(String name, String id, Collection<?> groups) {
        String realm = realm();
        Hashtable<String, Object> attributes = new Hashtable<>();
        attributes.put(ATTRIBUTE + "uniqueId", "user:" + realm + "/" + id);
        attributes.put(ATTRIBUTE + "securityName", name);
        attributes.put(ATTRIBUTE + "realm", realm);
        attributes.put(
                ATTRIBUTE + "groups",
                new ArrayList<>(
                        groups.stream().map(group -> "group:" + realm + "/" + group).toList()));
        Subject subject = new Subject();
        subject.getPublicCredentials().add(attributes);
        try {
            new LoginContext("system.DEFAULT", subject, callbacks -> {}).login();
        } catch (LoginException | SecurityException e) {
            throw VendorApi.failure("login", e);
        }
        return action ->
                VendorApi.run(action, task -> VendorApi.call(doAs, null, subject, task, true));
    }
}
