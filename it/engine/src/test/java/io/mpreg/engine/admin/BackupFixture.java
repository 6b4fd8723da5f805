package io.mpreg.engine.admin;

import io.mpreg.api.queue.ConsumerSpec;
import io.mpreg.api.queue.QueueClient;
import io.mpreg.api.queue.QueueMessage;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

/** The shorthands of the tests of backups. */
abstract class BackupFixture extends RestFixture {

    QueueClient queues(String node) {
        return nodes.client(node).queues();
    }

    /** Ends all nodes, and starts others with empty disks. */
    void wipe(String... ids) {
        stop();
        doors.clear();
        start(ids);
        nodes.settle();
        at = ids[0];
    }

    void begin(String... ids) {
        start(ids);
        nodes.settle();
        at = ids[0];
    }

    String upload() {
        return send(200, "POST /restores @").text("restore");
    }

    RestObject restore(String options) {
        return finish(upload(), options);
    }

    RestObject finish(String id, String options) {
        send(200, "POST /restores/" + id + "/run " + options);
        RestObject state = get("/restores/" + id);
        for (int i = 0; i < 1_000 && state.text("phase").equals("RESTORING"); i++) {
            pass(50);
            state = get("/restores/" + id);
        }
        return state;
    }

    void fill(String queue, int from, int to) {
        QueueClient client = queues(at);
        List<CompletableFuture<?>> sent = new ArrayList<>();
        for (int i = from; i < to; i++) {
            sent.add(client.sendAsync(queue, QueueMessage.of(i)).toCompletableFuture());
        }
        nodes.await(CompletableFuture.allOf(sent.toArray(CompletableFuture<?>[]::new)));
    }

    List<Integer> drain(ConsumerSpec spec) {
        List<Integer> got = new ArrayList<>();
        try (var consumer =
                queues(at)
                        .<Integer>consume(
                                spec,
                                Integer.class,
                                one -> {
                                    got.add(one.body());
                                    one.ack();
                                })) {
            for (int before = -1; before < got.size(); ) {
                before = got.size();
                pass(200);
            }
        }
        return got;
    }

    List<Integer> drain(String queue) {
        return drain(ConsumerSpec.of(queue));
    }

    static List<Integer> range(int from, int to) {
        return IntStream.range(from, to).boxed().toList();
    }
}
