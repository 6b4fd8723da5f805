package io.mpreg.faults.saga.steps;

import static java.nio.charset.StandardCharsets.UTF_8;

import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Objects;

/** The page with the version of the application, by which the rig sees a redeployment. */
@WebServlet(urlPatterns = "/version", loadOnStartup = 1)
public class StepsVersion extends HttpServlet {

    private static final long serialVersionUID = 1L;

    private final String version = resource("version.txt");

    /** Returns a text that has been packed beside these classes. */
    static String resource(String name) {
        try (InputStream in = StepsVersion.class.getResourceAsStream(name)) {
            return new String(Objects.requireNonNull(in, name).readAllBytes(), UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response)
            throws IOException {
        response.getWriter().write(version);
    }
}
