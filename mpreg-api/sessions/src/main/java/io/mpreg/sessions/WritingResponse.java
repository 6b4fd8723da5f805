package io.mpreg.sessions;

import jakarta.servlet.ServletOutputStream;
import jakarta.servlet.WriteListener;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.servlet.http.HttpServletResponseWrapper;
import java.io.IOException;
import java.io.PrintWriter;

/**
 * A response that writes the session before the application can complete it: by a redirect, an
 * error, a content length, or closing its stream.
 *
 * <p><b>Threads.</b> For the thread that works on the request.
 */
final class WritingResponse extends HttpServletResponseWrapper {
    private final SessionWrite session;

    WritingResponse(HttpServletResponse response, SessionWrite session) {
        super(response);
        this.session = session;
    }

    @Override
    public void sendRedirect(String location) throws IOException {
        session.run();
        super.sendRedirect(location);
    }

    @Override
    public void sendError(int status) throws IOException {
        session.run();
        super.sendError(status);
    }

    @Override
    public void sendError(int status, String message) throws IOException {
        session.run();
        super.sendError(status, message);
    }

    @Override
    public void setContentLength(int length) {
        session.run();
        super.setContentLength(length);
    }

    @Override
    public void setContentLengthLong(long length) {
        session.run();
        super.setContentLengthLong(length);
    }

    @Override
    public void setHeader(String name, String value) {
        beforeHeader(name);
        super.setHeader(name, value);
    }

    @Override
    public void addHeader(String name, String value) {
        beforeHeader(name);
        super.addHeader(name, value);
    }

    @Override
    public void setIntHeader(String name, int value) {
        beforeHeader(name);
        super.setIntHeader(name, value);
    }

    @Override
    public void addIntHeader(String name, int value) {
        beforeHeader(name);
        super.addIntHeader(name, value);
    }

    private void beforeHeader(String name) {
        if ("Content-Length".equalsIgnoreCase(name)) {
            session.run();
        }
    }

    @Override
    public PrintWriter getWriter() throws IOException {
        PrintWriter target = super.getWriter();
        return new PrintWriter(target) {
            @Override
            public void close() {
                session.run();
                super.close();
            }
        };
    }

    @Override
    public ServletOutputStream getOutputStream() throws IOException {
        return new Body(super.getOutputStream());
    }

    private final class Body extends ServletOutputStream {
        private final ServletOutputStream target;

        Body(ServletOutputStream target) {
            this.target = target;
        }

        @Override
        public void write(int octet) throws IOException {
            target.write(octet);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            target.write(bytes, offset, length);
        }

        @Override
        public void print(String text) throws IOException {
            target.print(text);
        }

        @Override
        public void flush() throws IOException {
            target.flush();
        }

        @Override
        public void close() throws IOException {
            session.run();
            target.close();
        }

        @Override
        public boolean isReady() {
            return target.isReady();
        }

        @Override
        public void setWriteListener(WriteListener listener) {
            target.setWriteListener(listener);
        }
    }
}
