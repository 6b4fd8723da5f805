package io.mpreg.sessions;

import jakarta.servlet.ServletOutputStream;
import jakarta.servlet.WriteListener;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.servlet.http.HttpServletResponseWrapper;
import java.io.IOException;
import java.io.PrintWriter;

/**
 * A response that writes the session before the application can complete it: by a redirect, an
 * error, a content length, or closing its stream. It also writes before a flush or a full buffer
 * sends the status.
 *
 * <p><b>Threads.</b> For the thread that works on the request.
 */
final class WritingResponse extends HttpServletResponseWrapper {
    private static final long MAX_BYTES_PER_CHAR = 3;

    private final SessionWrite session;

    /** An upper bound of the bytes in the buffer; negative once it may have been full. */
    private long output;

    WritingResponse(HttpServletResponse response, SessionWrite session) {
        super(response);
        this.session = session;
    }

    @Override
    public void sendRedirect(String location) throws IOException {
        session.run();
        super.sendRedirect(location);
    }

    /** Overrides a method of Servlet 6.1, as do the next two. */
    public void sendRedirect(String location, int status) throws IOException {
        sendRedirect(location, status, true);
    }

    public void sendRedirect(String location, boolean clearBuffer) throws IOException {
        sendRedirect(location, SC_FOUND, clearBuffer);
    }

    public void sendRedirect(String location, int status, boolean clearBuffer) throws IOException {
        session.run();
        try {
            HttpServletResponse.class
                    .getMethod("sendRedirect", String.class, int.class, boolean.class)
                    .invoke(getResponse(), location, status, clearBuffer);
        } catch (ReflectiveOperationException e) {
            if (e.getCause() instanceof RuntimeException refusal) {
                throw refusal;
            }
            throw e.getCause() instanceof IOException failure ? failure : new IOException(e);
        }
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
    public void flushBuffer() throws IOException {
        beforeFlush();
        super.flushBuffer();
    }

    private void beforeFlush() {
        if (!isCommitted()) {
            session.run();
        }
    }

    /* A full buffer is sent with the status. The session is written once for that. */
    private void beforeOutput(long bytes) {
        if (output >= 0) {
            output += bytes;
            if (output >= getBufferSize()) {
                output = -1;
                beforeFlush();
            }
        }
    }

    @Override
    public PrintWriter getWriter() throws IOException {
        return new Text(super.getWriter());
    }

    @Override
    public ServletOutputStream getOutputStream() throws IOException {
        return new Body(super.getOutputStream());
    }

    private final class Text extends PrintWriter {
        Text(PrintWriter target) {
            super(target);
        }

        @Override
        public void write(int character) {
            beforeOutput(MAX_BYTES_PER_CHAR);
            super.write(character);
        }

        @Override
        public void write(char[] text, int offset, int length) {
            beforeOutput(MAX_BYTES_PER_CHAR * length);
            super.write(text, offset, length);
        }

        @Override
        public void write(String text, int offset, int length) {
            beforeOutput(MAX_BYTES_PER_CHAR * length);
            super.write(text, offset, length);
        }

        @Override
        public void println() {
            beforeOutput(MAX_BYTES_PER_CHAR);
            super.println();
        }

        @Override
        public void flush() {
            beforeFlush();
            super.flush();
        }

        @Override
        public void close() {
            session.run();
            super.close();
        }
    }

    private final class Body extends ServletOutputStream {
        private final ServletOutputStream target;

        Body(ServletOutputStream target) {
            this.target = target;
        }

        @Override
        public void write(int octet) throws IOException {
            beforeOutput(1);
            target.write(octet);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            beforeOutput(length);
            target.write(bytes, offset, length);
        }

        @Override
        public void print(String text) throws IOException {
            beforeOutput(MAX_BYTES_PER_CHAR * String.valueOf(text).length());
            target.print(text);
        }

        @Override
        public void flush() throws IOException {
            beforeFlush();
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
