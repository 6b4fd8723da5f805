package io.mpreg.it.probe.once;

import io.mpreg.api.lock.FencedLock;
import io.mpreg.api.lock.MpregDeposed;
import io.mpreg.api.lock.MpregElected;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.concurrent.Semaphore;

/** A leader whose beginning blocks until its end. Only a release frees its lock within a test. */
@ApplicationScoped
public class Leader {

    public static final String LOCK = "once-leader";

    private volatile String application = "";
    private volatile Semaphore ended = new Semaphore(0);

    @MpregElected(value = LOCK, ttl = "5m")
    public void begin(FencedLock lock) throws InterruptedException {
        application = Diary.application();
        Semaphore mine = new Semaphore(0);
        ended = mine;
        Diary.note("leader begin " + application);
        if (lock.isHeld()) {
            mine.acquire();
        }
    }

    @MpregDeposed(LOCK)
    public void end() {
        Diary.note("leader end " + application);
        ended.release();
    }
}
