package io.mpreg.adapters.table;

import io.mpreg.api.lock.FencedLock;
import io.mpreg.api.lock.MpregDeposed;
import io.mpreg.api.lock.MpregElected;
import io.mpreg.api.rpc.MpregFunction;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.transaction.Transactional;
import org.eclipse.microprofile.faulttolerance.CircuitBreaker;

/** A leader that gives its lock up on request, and is then elected again. */
@ApplicationScoped
public class Leader {

    @Inject Work work;

    private volatile FencedLock held;

    @MpregElected("xxx.cdi.leader")
    @CircuitBreaker(requestVolumeThreshold = 1, delay = 1500, failOn = Work.Unreachable.class)
    @Transactional
    public void elected(FencedLock lock) {
        held = lock;
        work.run("xxx.cdi.leader", "");
    }

    @MpregDeposed("xxx.cdi.leader")
    public void deposed() {}

    @MpregFunction("xxx.cdi.leader")
    public void resign(String payload) {
        held.close();
    }
}
