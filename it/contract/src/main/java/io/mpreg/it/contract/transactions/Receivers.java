package io.mpreg.it.contract.transactions;

import io.mpreg.api.MpregClient;
import io.mpreg.api.cache.CacheClient;
import io.mpreg.api.cache.PutOptions;
import io.mpreg.api.queue.QueueBinding;
import io.mpreg.api.queue.QueueSpec;
import io.mpreg.api.rpc.FunctionSpec;
import io.mpreg.it.probe.transactions.AnnotatedWork;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** The receivers of the step {@code send-everything}. */
final class Receivers {

    static final List<String> EVERYTHING =
            List.of(
                    "send",
                    "send-async",
                    "send-via",
                    "publish",
                    "publishAsync",
                    "call",
                    "key",
                    "pattern",
                    "tag",
                    "annotation");

    private static final List<String> CACHED = List.of("key", "pattern", "tag", "annotation");

    private final MpregClient client;
    private final String id;
    private final CacheClient cache;
    private final List<String> pushed = new CopyOnWriteArrayList<>();

    Receivers(MpregClient client, String id) {
        this.client = client;
        this.id = id;
        client.queues().create(QueueSpec.named(id + "-via"));
        client.queues().bind(QueueBinding.of(id + "-via", id + ".routed"));
        client.topics()
                .subscribe(id + ".topic", String.class, message -> pushed.add(message.body()));
        client.rpc().register(FunctionSpec.named(id + ".function"), call -> pushed.add("call"));
        cache = client.cache(AnnotatedWork.REGION);
        CACHED.forEach(
                kind -> cache.put(id + "." + kind, 1, PutOptions.NONE.tags(id + "." + kind)));
    }

    /** Returns the operations that have taken effect, as often as they have. */
    List<String> seen() {
        List<String> seen = new ArrayList<>();
        for (String suffix : List.of("", "-async", "-via")) {
            long sent =
                    client.queues().info(id + suffix).map(info -> info.stats().sent()).orElse(0L);
            seen.addAll(Collections.nCopies((int) sent, "send" + suffix));
        }
        CACHED.stream().filter(kind -> !cache.contains(id + "." + kind)).forEach(seen::add);
        seen.addAll(pushed);
        return seen;
    }
}
