package io.mpreg.it.probe.security;

import io.mpreg.api.Headers;
import io.mpreg.api.MpregClient;
import io.mpreg.api.jta.MpregTransactions;
import io.mpreg.api.jta.TransactionMode;
import io.mpreg.api.topic.Publication;
import jakarta.inject.Inject;
import jakarta.servlet.ServletException;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;

/** Publishes for a web user, who is authenticated if the request has credentials. */
@WebServlet("/publish")
public class PublishingServlet extends HttpServlet {
    private static final long serialVersionUID = 1L;

    @Inject
    @MpregTransactions(TransactionMode.IGNORE)
    transient MpregClient mpreg;

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response)
            throws IOException, ServletException {
        if (request.getHeader("Authorization") == null || request.authenticate(response)) {
            mpreg.topics()
                    .publish(
                            Publication.on("seen")
                                    .payload(mpreg.attachment().name())
                                    .header(Headers.ROLES, "forged"));
        }
    }
}
