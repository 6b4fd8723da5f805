package io.mpreg.client.lock;

import io.mpreg.api.lock.LockInfo;
import io.mpreg.client.connection.Connection;
import io.mpreg.client.request.ClientFailures;
import io.mpreg.client.request.Request;
import io.mpreg.wire.Millis;
import io.mpreg.wire.form.Nothing;
import io.mpreg.wire.form.Operation;
import io.mpreg.wire.lock.LeaseService;
import io.mpreg.wire.lock.LockForms;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;

/** The operations on leases over a connection. */
public final class RemoteLeases implements LeaseService {

    private final Connection connection;
    private final AtomicLong waits = new AtomicLong();

    public RemoteLeases(Connection connection) {
        this.connection = connection;
    }

    @Override
    public CompletableFuture<LockForms.Grant> acquire(LockForms.Acquisition request) {
        CompletableFuture<LockForms.Grant> result = new CompletableFuture<>();
        LockForms.Acquisition sent =
                request.waitFor().isZero()
                        ? request
                        : request.requestId(Long.toString(waits.incrementAndGet()));
        result.whenComplete(
                (grant, failure) ->
                        sent.requestId()
                                .filter(id -> result.isCancelled())
                                .ifPresent(id -> ask(LockForms.CANCEL, id, connection.timeout())));
        ask(LockForms.ACQUIRE, sent, Millis.bounded(request.waitFor()).plus(connection.timeout()))
                .whenComplete(
                        (grant, failure) -> {
                            if (failure != null) {
                                result.completeExceptionally(failure);
                            } else if (!result.complete(grant)) {
                                grant.lease().ifPresent(this::release);
                            }
                        });
        return result;
    }

    @Override
    public CompletableFuture<Boolean> renew(String lease) {
        return ask(LockForms.RENEW, lease, connection.timeout());
    }

    @Override
    public CompletableFuture<Boolean> release(String lease) {
        return ask(LockForms.RELEASE, lease, connection.timeout());
    }

    private <Q, R> CompletableFuture<R> ask(
            Operation<Q, R> operation, Q request, Duration timeout) {
        return connection
                .request(Request.of(operation, request), timeout)
                .toCompletableFuture()
                .handle(
                        (reply, failure) -> {
                            if (failure != null) {
                                throw ClientFailures.ofNewOperation(
                                        operation.name(), ClientFailures.unwrapped(failure));
                            }
                            return operation.reply().read(reply);
                        });
    }

    @Override
    public void checkRight(String lock) {
        // The campaign logs a refusal: the node may not be there yet.
    }

    @Override
    public CompletableFuture<List<LockInfo>> list() {
        return ask(LockForms.LIST, Nothing.VALUE, connection.timeout());
    }

    @Override
    public CompletableFuture<Boolean> revoke(String lock) {
        return ask(LockForms.REVOKE, lock, connection.timeout());
    }

    @Override
    public <T> T await(CompletableFuture<T> result) {
        connection.beforeBlocking(result::isDone);
        return ClientFailures.await(result);
    }
}
