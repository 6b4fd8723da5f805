package io.mpreg.engine.gate;

import java.util.concurrent.atomic.AtomicIntegerArray;

/**
 * The usage of one user, over all of the user's clients.
 *
 * <p><b>Threads.</b> Thread-safe.
 */
final class UserAccount {
    final TokenBucket rate;
    final AtomicIntegerArray held = new AtomicIntegerArray(UserLimits.Resource.values().length);

    UserAccount(TokenBucket rate) {
        this.rate = rate;
    }
}
