package io.mpreg.bench.httpsession;

import jakarta.servlet.ServletRequestEvent;
import jakarta.servlet.ServletRequestListener;
import jakarta.servlet.annotation.WebListener;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpSession;

/** The listener of the manual, by reflection because the build lacks Liberty's API. */
@WebListener
public class WriteBeforeAnswer implements ServletRequestListener {
    @Override
    public void requestDestroyed(ServletRequestEvent event) {
        HttpSession session = ((HttpServletRequest) event.getServletRequest()).getSession(false);
        try {
            if (session != null) {
                Class.forName("com.ibm.websphere.servlet.session.IBMSession")
                        .getMethod("sync")
                        .invoke(session);
            }
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("the session cannot be written", e);
        }
    }
}
