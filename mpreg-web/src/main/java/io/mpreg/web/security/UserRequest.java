package io.mpreg.web.security;

import io.mpreg.network.User;
import jakarta.servlet.http.HttpServletRequest;
import java.security.Principal;
import org.jspecify.annotations.Nullable;

/** A request whose principal is the {@link User} that the filter has admitted. */
final class UserRequest extends SessionlessRequest {

    private final User user;

    UserRequest(HttpServletRequest request, User user) {
        super(request);
        this.user = user;
    }

    @Override
    public @Nullable Principal getUserPrincipal() {
        return user.isAnonymous() ? null : user;
    }

    @Override
    public @Nullable String getRemoteUser() {
        return user.isAnonymous() ? null : user.name();
    }

    @Override
    public boolean isUserInRole(String role) {
        return user.roles().contains(role);
    }
}
