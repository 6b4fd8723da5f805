package io.mpreg.api.cdi.security;

import io.mpreg.api.spi.Identity;
import io.mpreg.api.spi.ServerRuntime;
import java.lang.reflect.Method;
import java.security.Principal;
import java.security.PrivilegedAction;
import java.security.cert.X509Certificate;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/** WildFly's security context: ad hoc identities in the security domain of the application. */
final class ElytronSecurity implements ServerSecurity {
    private static final String REQUEST = "servlet.handlers.ServletRequestContext";
    private static final String DOMAIN = "auth.server.SecurityDomain";
    private static final String LOGIN = "auth.server.ServerAuthenticationContext";
    private static final String IDENTITY = "auth.server.SecurityIdentity";

    private final VendorApi api;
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
        this.api = api;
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

    static Optional<ServerSecurity> find() {
        try {
            return Optional.of(
                    new ElytronSecurity(
                            VendorApi.ofModule(
                                    "org.wildfly.security.elytron", "org.wildfly.security.")));
        } catch (ReflectiveOperationException e) {
            ServerRuntime.missingOnWildFly(e, "the callers of applications count as anonymous");
            return Optional.empty();
        }
    }

    /* Authentication within a request changes Undertow's account, but not the thread's identity. */
    @Override
    public Set<String> groupsOfRequest() {
        try {
            VendorApi web = VendorApi.ofModule("io.undertow.servlet", "io.undertow.");
            Object request = web.method(REQUEST, "requireCurrent").invoke(null);
            Object exchange = web.method(REQUEST, "getExchange").invoke(request);
            Object context =
                    web.method("server.HttpServerExchange", "getSecurityContext").invoke(exchange);
            Object account =
                    web.method("security.api.SecurityContext", "getAuthenticatedAccount")
                            .invoke(context);
            return account == null
                    ? Set.of()
                    : names(web.method("security.idm.Account", "getRoles").invoke(account));
        } catch (ReflectiveOperationException e) {
            throw VendorApi.failure("getRoles", e);
        }
    }

    private static Set<String> names(Object roles) {
        Set<String> names = new HashSet<>();
        ((Iterable<?>) roles).forEach(role -> names.add((String) role));
        return names;
    }

    @Override
    public Identity caller() {
        Object domain = VendorApi.call(currentDomain, null);
        Object identity = domain == null ? null : VendorApi.call(currentIdentity, domain);
        if (identity == null || (Boolean) VendorApi.get(isAnonymous, identity)) {
            return Identity.NONE;
        }

        return described(identity);
    }

    /* These are the steps of Elytron's CLIENT_CERT mechanism when it relies on the trust manager. */
    @Override
    public Optional<Identity> ownerOf(X509Certificate[] chain) {
        Object domain = VendorApi.call(currentDomain, null);
        if (domain == null) {
            return Optional.empty();
        }
        try (AutoCloseable login =
                (AutoCloseable)
                        api.method(DOMAIN, "createNewAuthenticationContext").invoke(domain)) {
            Object evidence =
                    api.type("evidence.X509PeerCertificateChainEvidence")
                            .getConstructor(X509Certificate[].class)
                            .newInstance((Object) chain);
            api.method(LOGIN, "setDecodedEvidencePrincipal", api.type("evidence.Evidence"))
                    .invoke(login, evidence);
            Object owner = api.method("evidence.Evidence", "getDecodedPrincipal").invoke(evidence);
            api.method(LOGIN, "setAuthenticationPrincipal", Principal.class).invoke(login, owner);
            return (Boolean) api.method(LOGIN, "authorize").invoke(login)
                    ? Optional.of(
                            described(api.method(LOGIN, "getAuthorizedIdentity").invoke(login)))
                    : Optional.empty();
        } catch (Exception e) {
            System.getLogger(ElytronSecurity.class.getName())
                    .log(System.Logger.Level.DEBUG, "a certificate maps to no user", e);
            return Optional.empty();
        }
    }

    private Identity described(Object identity) {
        return new Identity(
                ((Principal) VendorApi.get(principal, identity)).getName(),
                names(VendorApi.get(roles, identity)));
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
