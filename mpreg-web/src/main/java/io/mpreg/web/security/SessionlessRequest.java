package io.mpreg.web.security;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletRequestWrapper;
import jakarta.servlet.http.HttpSession;
import org.jspecify.annotations.Nullable;

/**
 * A request that never creates an HTTP session. Open Liberty asks for one at every WebSocket
 * handshake; it would linger until its timeout and then close the connection. If sessions are kept
 * in MPREG, a node would also wait for its cluster before it lets a member in.
 */
public class SessionlessRequest extends HttpServletRequestWrapper {

    public SessionlessRequest(HttpServletRequest request) {
        super(request);
    }

    @Override
    public @Nullable HttpSession getSession() {
        return getSession(false);
    }

    @Override
    public @Nullable HttpSession getSession(boolean create) {
        return super.getSession(false);
    }
}
