package io.mpreg.sessions;

import jakarta.servlet.DispatcherType;
import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;

/**
 * Writes the session after each dispatch, before the server ends the response. The wrappers of the
 * request and the response cover the ends that the application makes itself.
 *
 * <p><b>Threads.</b> Stateless.
 */
final class SessionFilter implements Filter {

    @Override
    public void doFilter(ServletRequest request, ServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        if (!(request instanceof HttpServletRequest http)
                || !(response instanceof HttpServletResponse answer)
                || "websocket".equalsIgnoreCase(http.getHeader("Upgrade"))) {
            chain.doFilter(request, response);
            return;
        }
        SessionWrite write = new SessionWrite(http, answer);
        if (request.getDispatcherType() == DispatcherType.REQUEST) {
            chain.doFilter(new WritingRequest(http, write), new WritingResponse(answer, write));
        } else {
            chain.doFilter(request, response);
        }
        if (request.isAsyncStarted()) {
            return;
        }
        if (request.getDispatcherType() == DispatcherType.FORWARD) {
            write.run();
        } else {
            write.last();
        }
    }
}
