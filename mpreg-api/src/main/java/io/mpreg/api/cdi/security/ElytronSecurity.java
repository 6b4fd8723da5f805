package io.mpreg.api.cdi.security;

import io.mpreg.api.spi.Identity;
import java.lang.reflect.Method;
import java.security.Principal;
import java.security.PrivilegedAction;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/** WildFly's security context: ad hoc identities in the security domain of the application. */
final class ElytronSecurity implements ServerSecurity {
    private static final String DOMAIN = "auth.server.SecurityDomain";
    private static final String IDENTITY = "auth.server.SecurityIdentity";

    private final Method currentDomain;
    private final Method currentIdentity;
    private final Method adHocIdentity;
    private final Method isAnonymous;
    private final Method principal;
    private final Method roles;
    private final Method rolesOf;
    private final Method constantRoles;
    private final Method withRoles;
    private final Method runAs;

    private ElytronSecurity(VendorApi api) throws ReflectiveOperationException {
        currentDomain = api.method(DOMAIN, "getCurrent");
        currentIdentity = api.method(DOMAIN, "getCurrentSecurityIdentity");
        adHocIdentity = api.method(DOMAIN, "createAdHocIdentity", String.class);
        isAnonymous = api.method(IDENTITY, "isAnonymous");
        principal = api.method(IDENTITY, "getPrincipal");
        roles = api.method(IDENTITY, "getRoles");
        rolesOf = api.method("authz.Roles", "fromSet", Set.class);
        constantRoles = api.method("authz.RoleMapper", "constant", api.type("authz.Roles"));
        withRoles = api.method(IDENTITY, "withDefaultRoleMapper", api.type("authz.RoleMapper"));
        runAs = api.method(IDENTITY, "runAs", PrivilegedAction.class);
    }

    /* Loads Elytron's public module itself, so that applications need not depend on it. */
    static Optional<ServerSecurity> find() {
        try {
            VendorApi modules =
                    new VendorApi(ClassLoader.getSystemClassLoader(), "org.jboss.modules.");
            Object boot = modules.method("Module", "getBootModuleLoader").invoke(null);
            Object elytron =
                    modules.method("ModuleLoader", "loadModule", String.class)
                            .invoke(boot, "org.wildfly.security.elytron");
            ClassLoader loader =
                    (ClassLoader) modules.method("Module", "getClassLoader").invoke(elytron);
            return Optional.of(new ElytronSecurity(new VendorApi(loader, "org.wildfly.security.")));
        } catch (ReflectiveOperationException anotherServer) {
            return Optional.empty();
        }
    }

    @Override
    public Identity caller() {
        Object domain = VendorApi.call(currentDomain, null);
        Object identity = domain == null ? null : VendorApi.call(currentIdentity, domain);
        if (identity == null || (Boolean) VendorApi.get(isAnonymous, identity)) {
            return Identity.NONE;
        }
        Set<String> names = new HashSet<>();
        ((Iterable<?>) VendorApi.get(roles, identity)).forEach(role -> names.add((String) role));
        return new Identity(((Principal) VendorApi.get(principal, identity)).getName(), names);
    }

    @Override
    public Login login(Identity user) {
        Object mapper =
                VendorApi.get(constantRoles, null, VendorApi.get(rolesOf, null, user.roles()));
        return action -> {
            // The modules of one application may be in different domains.
            Object domain = VendorApi.call(currentDomain, null);
            if (domain == null) {
                return action.call();
            }
            Object identity =
                    VendorApi.get(
                            withRoles, VendorApi.get(adHocIdentity, domain, user.user()), mapper);
            return VendorApi.run(action, task -> VendorApi.call(runAs, identity, task));
        };
    }
}
