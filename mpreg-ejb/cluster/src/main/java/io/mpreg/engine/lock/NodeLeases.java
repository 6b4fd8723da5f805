package io.mpreg.engine.lock;

import io.mpreg.api.MpregException;
import io.mpreg.api.lock.LockInfo;
import io.mpreg.api.lock.LockSpec;
import io.mpreg.engine.cluster.spi.MemberQuestion;
import io.mpreg.engine.gate.Action;
import io.mpreg.engine.gate.Caller;
import io.mpreg.engine.gate.Permissions;
import io.mpreg.engine.topic.TopicName;
import io.mpreg.wire.Millis;
import io.mpreg.wire.form.Nothing;
import io.mpreg.wire.lock.LeaseService;
import io.mpreg.wire.lock.LockForms;
import io.mpreg.wire.name.NameGrammar;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * The operations on leases for one caller of this node.
 *
 * @param holder the caller as listings name it
 */
record NodeLeases(LockEngine engine, Permissions permissions, String holder)
        implements LeaseService {

    @Override
    public CompletableFuture<LockForms.Grant> acquire(LockForms.Acquisition request) {
        try {
            LockSpec spec = request.spec();
            String lock = Names.normalized("lock", spec.name());
            checkRight(lock);
            return engine.acquire(
                    permissions.caller(),
                    new Claim(
                            LeaseId.random(lock),
                            holder,
                            engine.self(),
                            Millis.of(spec.ttl()),
                            request.detached()),
                    spec.waitFor());
        } catch (MpregException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    @Override
    public CompletableFuture<Boolean> renew(String lease) {
        return onLease(LockQuestions.RENEW, lease);
    }

    @Override
    public CompletableFuture<Boolean> release(String lease) {
        return onLease(LockQuestions.RELEASE, lease);
    }

    private CompletableFuture<Boolean> onLease(
            MemberQuestion<LeaseId, Boolean> question, String lease) {
        try {
            Optional<LeaseId> id = LeaseId.parse(lease);
            id.ifPresent(known -> checkRight(known.lock()));
            return id.map(known -> engine.leader().ask(question, known))
                    .orElseGet(() -> CompletableFuture.completedFuture(false));
        } catch (MpregException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    @Override
    public void checkRight(String lock) {
        permissions.authorize(Action.LOCK, Names.normalized("lock", NameGrammar.escape(lock)));
        if (lock.startsWith(TopicName.CONTROL_PREFIX)
                && permissions.caller().origin() != Caller.Origin.NODE) {
            throw permissions.deny(
                    Action.LOCK,
                    lock,
                    "the locks below 'mpreg.' belong to the node; choose another name");
        }
    }

    @Override
    public CompletableFuture<List<LockInfo>> list() {
        return engine.leader()
                .ask(LockQuestions.LIST, Nothing.VALUE)
                .thenApply(
                        all ->
                                all.stream()
                                        .filter(info -> permissions.sees(Action.LOCK, info.lock()))
                                        .toList());
    }

    @Override
    public CompletableFuture<Boolean> revoke(String name) {
        String lock = Names.normalized("lock", NameGrammar.escape(name));
        permissions.authorizeUnlessDenied(Action.LOCK, lock);
        permissions.authorize(Action.ADMINISTER, lock);
        // A repeat could meet the next holder.
        return engine.leader().ask(LockQuestions.REVOKE, () -> lock, false);
    }

    @Override
    public <T> T await(CompletableFuture<T> result) {
        return engine.await(result);
    }
}
