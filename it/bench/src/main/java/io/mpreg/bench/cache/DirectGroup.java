package io.mpreg.bench.cache;

import io.mpreg.engine.cluster.spi.Group;
import io.mpreg.engine.cluster.spi.Member;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Executor;

/** A member of a group within one process. All members share one thread. */
record DirectGroup(Member self, Map<Member, Group.Listener> all, Executor workers)
        implements Group {
    @Override
    public String url() {
        return "";
    }

    @Override
    public void start(Group.Listener listener) {
        workers.execute(
                () -> {
                    all.put(self, listener);
                    all.values().forEach(each -> each.view(List.copyOf(all.keySet()), false));
                });
    }

    @Override
    public void send(Member to, byte[] message, int length, Runnable done) {
        workers.execute(
                () -> {
                    Objects.requireNonNull(all.get(to)).receive(self, message, 0, length);
                    done.run();
                });
    }

    @Override
    public void close() {}
}
