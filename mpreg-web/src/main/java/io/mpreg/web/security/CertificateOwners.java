package io.mpreg.web.security;

import io.mpreg.api.cdi.security.ServerSecurity;
import io.mpreg.ejb.session.CallerRoles;
import io.mpreg.ejb.session.TcpTransport;
import io.mpreg.network.SessionPort;
import io.mpreg.network.User;
import jakarta.annotation.Resource;
import jakarta.enterprise.concurrent.ContextService;
import jakarta.inject.Inject;
import jakarta.servlet.ServletContextEvent;
import jakarta.servlet.ServletContextListener;
import java.security.cert.X509Certificate;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The TCP transport's access to the container's users. It lives in the web module because that
 * module's security domain decides for the WebSocket too.
 */
public class CertificateOwners implements ServletContextListener {

    @Inject private @Nullable TcpTransport tcp;
    @Inject private @Nullable SessionPort port;
    @Inject private @Nullable CallerRoles roles;
    @Resource private @Nullable ContextService contexts;

    @Override
    public void contextInitialized(ServletContextEvent event) {
        ContainerUsers users =
                new ContainerUsers(Objects.requireNonNull(port), ServerSecurity.find());
        Function<X509Certificate[], User> owners =
                chain -> users.owner(chain, Objects.requireNonNull(roles)::has);
        Objects.requireNonNull(tcp)
                .identifyBy(Objects.requireNonNull(contexts).contextualFunction(owners));
    }
}
