package io.mpreg.sessions;

import jakarta.servlet.AsyncContext;
import jakarta.servlet.AsyncListener;
import jakarta.servlet.ServletContext;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletRequestWrapper;

/**
 * A request that writes the session before the application completes it asynchronously. A listener
 * would come too late.
 *
 * <p><b>Threads.</b> For the thread that works on the request.
 */
final class WritingRequest extends HttpServletRequestWrapper {
    private final SessionWrite session;

    WritingRequest(HttpServletRequest request, SessionWrite session) {
        super(request);
        this.session = session;
    }

    @Override
    public AsyncContext startAsync() {
        return new Completion(super.startAsync(), session);
    }

    @Override
    public AsyncContext startAsync(ServletRequest request, ServletResponse response) {
        return new Completion(super.startAsync(request, response), session);
    }

    @Override
    public AsyncContext getAsyncContext() {
        return new Completion(super.getAsyncContext(), session);
    }

    private record Completion(AsyncContext target, SessionWrite session) implements AsyncContext {
        @Override
        public void complete() {
            try {
                session.last();
            } finally {
                target.complete();
            }
        }

        @Override
        public ServletRequest getRequest() {
            return target.getRequest();
        }

        @Override
        public ServletResponse getResponse() {
            return target.getResponse();
        }

        @Override
        public boolean hasOriginalRequestAndResponse() {
            return target.hasOriginalRequestAndResponse();
        }

        @Override
        public void dispatch() {
            target.dispatch();
        }

        @Override
        public void dispatch(String path) {
            target.dispatch(path);
        }

        @Override
        public void dispatch(ServletContext module, String path) {
            target.dispatch(module, path);
        }

        @Override
        public void start(Runnable task) {
            target.start(task);
        }

        @Override
        public void addListener(AsyncListener listener) {
            target.addListener(listener);
        }

        @Override
        public void addListener(
                AsyncListener listener, ServletRequest request, ServletResponse response) {
            target.addListener(listener, request, response);
        }

        @Override
        public <T extends AsyncListener> T createListener(Class<T> type) throws ServletException {
            return target.createListener(type);
        }

        @Override
        public void setTimeout(long millis) {
            target.setTimeout(millis);
        }

        @Override
        public long getTimeout() {
            return target.getTimeout();
        }
    }
}
