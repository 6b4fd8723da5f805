package io.mpreg.engine.rpc.cluster;

import io.mpreg.engine.cluster.spi.Member;
import io.mpreg.engine.route.Reach;
import io.mpreg.engine.rpc.provider.Attempt;
import io.mpreg.engine.rpc.provider.FunctionDescriptor;
import io.mpreg.engine.rpc.provider.Provider;
import io.mpreg.engine.rpc.provider.ProviderHealth;
import io.mpreg.engine.rpc.spi.RpcHost;
import io.mpreg.engine.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A provider on another node. Its load is this node's open attempts plus those of other nodes, as
 * its latest result reported them.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class RemoteProvider implements Provider {
    /**
     * The age at which a report is ignored; otherwise a provider that once was busy would never be
     * asked again.
     */
    private static final long REPORT_NANOS = Duration.ofSeconds(1).toNanos();

    private final String id;
    private final Member member;
    private final FunctionEntry entry;
    private final String cluster;
    private final Clock clock;
    private final OutgoingCalls calls;
    private final Reach reach;
    private final ProviderHealth health;
    private final AtomicInteger open = new AtomicInteger();
    private volatile int foreign;
    private volatile long reportedAt;

    RemoteProvider(
            String id, Member member, FunctionEntry entry, RpcHost host, OutgoingCalls calls) {
        this.id = id;
        this.member = member;
        this.entry = entry;
        this.cluster = host.node().cluster();
        this.clock = host.platform().clock();
        this.calls = calls;
        this.reach = new Reach(member.node(), "", List.of(member.node()), List.of(), 0, 0, 1);
        this.health = new ProviderHealth(clock);
    }

    Member member() {
        return member;
    }

    void opened() {
        open.incrementAndGet();
    }

    void closed() {
        open.decrementAndGet();
    }

    void reported(int load) {
        reportedAt = clock.nanos();
        foreign = Math.max(0, load - open.get());
    }

    @Override
    public int outstanding() {
        int others = foreign;
        return open.get() + (others > 0 && clock.nanos() - reportedAt < REPORT_NANOS ? others : 0);
    }

    @Override
    public void invoke(Attempt attempt) {
        calls.start(this, attempt);
    }

    @Override
    public String id() {
        return id;
    }

    @Override
    public FunctionDescriptor descriptor() {
        return entry.descriptor();
    }

    @Override
    public String node() {
        return member.node();
    }

    @Override
    public String cluster() {
        return cluster;
    }

    @Override
    public Reach reach() {
        return reach;
    }

    @Override
    public boolean isClient() {
        return entry.client();
    }

    @Override
    public boolean retries() {
        return entry.retries();
    }

    @Override
    public String privateTo() {
        return entry.privateTo();
    }

    @Override
    public ProviderHealth health() {
        return health;
    }

    @Override
    public String ownerName() {
        return entry.owner();
    }
}
