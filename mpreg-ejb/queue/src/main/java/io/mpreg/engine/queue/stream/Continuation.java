package io.mpreg.engine.queue.stream;

import io.mpreg.api.MpregException;
import io.mpreg.api.queue.Durability;
import io.mpreg.engine.queue.spi.QueueStore.Progress;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/**
 * The work that follows a write, on the store's thread.
 *
 * @param next gets the reference once the write is stored
 * @param failure gets the failure otherwise
 */
record Continuation(LongConsumer next, Consumer<MpregException> failure) implements Progress {

    /** Returns the progress of a write after which another write begins, which tells a caller. */
    static Progress then(Consumer<Progress> write, Progress caller) {
        return new Continuation(ref -> write.accept(caller), caller::failed);
    }

    @Override
    public void reached(long ref, Durability level) {
        next.accept(ref);
    }

    @Override
    public void failed(MpregException reason) {
        failure.accept(reason);
    }
}
