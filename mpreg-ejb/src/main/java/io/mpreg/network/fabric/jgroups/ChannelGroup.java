package io.mpreg.network.fabric.jgroups;

import io.mpreg.concurrent.WorkerPool;
import io.mpreg.engine.cluster.spi.Discovery;
import io.mpreg.engine.cluster.spi.Greetings;
import io.mpreg.engine.cluster.spi.Group;
import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.cluster.spi.ReleaseCheck;
import io.mpreg.engine.cluster.spi.ReleaseLevel;
import io.mpreg.engine.cluster.spi.VoteTable;
import io.mpreg.engine.time.Clock;
import io.mpreg.executor.WorkerSettings;
import io.mpreg.network.fabric.mesh.Mesh;
import io.mpreg.network.fabric.mesh.MeshContext;
import io.mpreg.wire.text.LogText;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.jgroups.Address;
import org.jgroups.MergeView;
import org.jgroups.Receiver;
import org.jgroups.View;
import org.jspecify.annotations.Nullable;

/**
 * The engine's group as a JGroups channel over the mesh.
 *
 * <p><b>Threads.</b> Safe for use by any number of threads. Views are reported one at a time,
 * without a lock of JGroups.
 */
public final class ChannelGroup implements Group {
    private static final Logger LOG = System.getLogger(ChannelGroup.class.getName());

    /** The longest wait for links before joining; later peers arrive by a merge. */
    private static final Duration SETTLE = Duration.ofSeconds(3);

    /** The longest wait for each step of the goodbye. */
    private static final Duration LINGER = Duration.ofSeconds(1);

    private static final long POLL = Duration.ofMillis(10).toNanos();
    private static final int MAX_ORDERED = 10_000;
    private static final WorkerSettings WORKERS = new WorkerSettings(4, 64, 65_536);

    private final MeshContext context;
    private final Mesh mesh;
    private final Optional<VoteTable> memberTable;
    private final ThreadPoolExecutor membership;
    private final ThreadPoolExecutor views;
    private final WorkerPool workers;
    private volatile @Nullable GroupStack stack;
    private volatile Set<Member> members = Set.of();
    private volatile boolean closed;
    private volatile List<Member> reported = List.of();
    private boolean paused;

    public ChannelGroup(MeshContext context, Mesh mesh, Optional<VoteTable> memberTable) {
        this.memberTable = memberTable;
        this.context = context;
        this.mesh = mesh;
        membership = ordered(context);
        views = ordered(context);
        workers = WORKERS.pool(context.platform().threads(), context.platform().timers());
    }

    private static ThreadPoolExecutor ordered(MeshContext context) {
        ThreadPoolExecutor executor =
                new ThreadPoolExecutor(
                        1,
                        1,
                        1,
                        TimeUnit.MINUTES,
                        new LinkedBlockingQueue<>(MAX_ORDERED),
                        context.platform().threads(),
                        (task, full) -> context.counters().drop());
        executor.allowCoreThreadTimeOut(true);
        return executor;
    }

    @Override
    public Member self() {
        return context.self().member();
    }

    @Override
    public Executor workers() {
        return workers;
    }

    @Override
    public boolean isClosed() {
        return closed;
    }

    @Override
    public void greetWith(Greetings greetings) {
        context.greetings().set(greetings);
    }

    @Override
    public void admitBy(ReleaseCheck check) {
        context.releases().admitBy(check);
    }

    @Override
    public ReleaseLevel release(Member member) {
        return member.equals(self()) ? ReleaseLevel.CURRENT : context.releases().of(member);
    }

    @Override
    public Discovery discovery() {
        return mesh.discovery(Set.copyOf(reported));
    }

    @Override
    public Optional<VoteTable> memberTable() {
        return memberTable;
    }

    @Override
    public String url() {
        return context.self().url().toString();
    }

    @Override
    public synchronized void start(Listener listener) {
        GroupStack made =
                GroupStack.create(
                        context, mesh, new MessageSwitch(listener, context.threads(), membership));
        made.channel()
                .setReceiver(
                        new Receiver() {
                            @Override
                            public void viewAccepted(View view) {
                                views.execute(() -> report(view, made, listener));
                            }
                        });
        stack = made;
        mesh.start(new Inbound(made));
        tick(made);
        context.threads().execute(() -> join(made));
    }

    private void join(GroupStack on) {
        await(SETTLE, () -> closed || mesh.isSettled());
        try {
            if (!closed) {
                on.channel().connect(context.self().cluster());
            }
        } catch (Exception e) {
            LOG.log(
                    closed ? Level.DEBUG : Level.ERROR,
                    "the node cannot join its cluster and serves alone",
                    e);
        }
    }

    private void tick(GroupStack on) {
        if (!closed) {
            context.platform().timers().schedule(Mesh.TICK, () -> tick(on));
            mesh.tick();
            on.failures().tick(members);
        }
    }

    /* After a quick restart a view has two incarnations of a node for a moment; the engine sees the live one. */
    private void report(View view, GroupStack on, Listener listener) {
        List<Member> all = view.getMembers().stream().map(MemberAddress::member).toList();
        members = Set.copyOf(all);
        for (Member former : reported) {
            if (!members.contains(former)) {
                on.unicast().abandon(new MemberAddress(former));
            }
        }
        Map<String, Member> live = new HashMap<>();
        for (Member member : all) {
            live.merge(
                    member.node(),
                    member,
                    (first, second) ->
                            first.equals(self()) || mesh.isLinked(first) ? first : second);
        }
        List<Member> current =
                all.stream().filter(member -> member.equals(live.get(member.node()))).toList();
        if (!closed) {
            listener.view(current, view instanceof MergeView);
            LOG.log(
                    Level.INFO,
                    "cluster {0} has the members {1}; joined: {2}, left: {3}",
                    context.self().cluster(),
                    ids(current, List.of()),
                    ids(current, reported),
                    ids(reported, current));
            reported = current;
        }
        on.unicast().releaseDeparted();
    }

    private static List<String> ids(List<Member> all, List<Member> except) {
        return all.stream()
                .filter(member -> !except.contains(member))
                .map(member -> LogText.of(member.node()))
                .toList();
    }

    @Override
    public void send(Member to, byte[] message, int length, Runnable done) {
        GroupStack on = stack;
        if (on == null || !members.contains(to)) {
            context.counters().drop();
            done.run();
            return;
        }
        Address address = new MemberAddress(to);
        on.unicast().send(address, message, length);
        on.unicast().whenOpen(address, () -> mesh.whenIdle(to, done));
    }

    /** Leaves the cluster while the server takes no requests, and returns when it does again. */
    public synchronized void pause(boolean pause) {
        GroupStack on = stack;
        if (on == null || closed || pause == paused) {
            return;
        }
        paused = pause;
        if (pause) {
            mesh.goodbye();
        } else {
            mesh.start(new Inbound(on));
        }
    }

    @Override
    public void close() {
        synchronized (this) {
            if (closed) {
                return;
            }
            closed = true;
        }
        GroupStack on = stack;
        if (on != null) {
            await(LINGER, () -> isAllAcknowledged(on));

            mesh.goodbye();
            await(LINGER, mesh::hasLeft);
            mesh.close();
            on.channel().close();
            on.unicast().releaseDeparted();
        }
        membership.shutdownNow();
        views.shutdown();
        workers.close();
    }

    private boolean isAllAcknowledged(GroupStack on) {
        return mesh.linked().stream()
                .map(MemberAddress::new)
                .allMatch(peer -> on.unicast().getNumUnackedMessages(peer) == 0);
    }

    private void await(Duration limit, BooleanSupplier condition) {
        Clock clock = context.platform().clock();
        long end = clock.nanos() + limit.toNanos();
        while (!condition.getAsBoolean()
                && clock.nanos() - end < 0
                && !Thread.currentThread().isInterrupted()) {
            LockSupport.parkNanos(POLL);
        }
    }

    /** The way from the mesh into the stack. */
    private record Inbound(GroupStack stack) implements Mesh.Listener {
        @Override
        public void message(Member from, byte[] array, int start, int end) throws IOException {
            stack.transport().deliver(from, array, start, end);
        }

        @Override
        public void left(Member member) {
            stack.failures().left(member);
        }
    }
}
