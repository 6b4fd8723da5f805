package io.mpreg.it.probe.once;

import io.mpreg.api.MpregClient;
import io.mpreg.api.lock.FencedLock;
import io.mpreg.api.lock.LeadershipListener;
import io.mpreg.api.lock.LockSpec;
import jakarta.inject.Inject;
import jakarta.servlet.ServletException;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;

/**
 * Answers the findings of the injected client; with {@code keep}, it takes locks and forgets them.
 */
@WebServlet("/locks")
public class LockServlet extends HttpServlet {

    private static final long serialVersionUID = 1L;
    private static final Duration LONG = Duration.ofMinutes(5);

    @Inject transient MpregClient mpreg;

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response)
            throws IOException, ServletException {
        String application = Diary.application();
        if (request.getParameter("keep") != null) {
            Optional<FencedLock> kept =
                    mpreg.locks().tryAcquire(LockSpec.of("kept-" + application).ttl(LONG));
            response.getWriter().print(kept.isPresent());
            mpreg.locks()
                    .lead(LockSpec.of("led-" + application).ttl(LONG), new Noting(application));
            return;
        }
        try {
            response.getWriter().write(LockRules.findings(mpreg, "rules-" + application));
        } catch (InterruptedException | ExecutionException | TimeoutException e) {
            throw new ServletException(e);
        }
    }

    private record Noting(String application) implements LeadershipListener {
        @Override
        public void elected(FencedLock lock) {
            Diary.note("listener begin " + Diary.application());
        }

        @Override
        public void deposed() {
            Diary.note("listener end " + application);
        }
    }
}
