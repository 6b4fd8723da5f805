package io.mpreg.it.probe.own;

import io.mpreg.api.MpregClient;
import io.mpreg.api.queue.QueueBinding;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.engine.queue.QueueEngine;
import io.mpreg.engine.route.MessageKind;
import io.mpreg.engine.route.Router;
import io.mpreg.engine.topic.TopicName;
import jakarta.inject.Inject;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;

/** Answers with what the injected systems know of a client's work. */
@WebServlet("/systems")
public class SystemsServlet extends HttpServlet {

    private static final long serialVersionUID = 1L;
    private static final String NAME = "own.systems";

    @Inject transient MpregClient mpreg;
    @Inject transient Router router;
    @Inject transient QueueEngine queues;
    @Inject transient CacheBean own;

    @Override
    protected void doGet(HttpServletRequest request, HttpServletResponse response)
            throws IOException {
        mpreg.queues().create(QueueSpec.named(NAME));
        mpreg.queues().bind(QueueBinding.of(NAME, NAME));
        mpreg.cache(NAME).put("key", 1);
        boolean routed = router.reachesAnyone(TopicName.of(NAME), MessageKind.QUEUE);
        response.setContentType("text/plain");
        response.getWriter()
                .write(
                        "router %s, queues %s, cache %s"
                                .formatted(
                                        routed, queues.gauges().containsKey(NAME), own.has(NAME)));
        mpreg.queues().delete(NAME);
    }
}
