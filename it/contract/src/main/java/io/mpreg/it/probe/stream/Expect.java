package io.mpreg.it.probe.stream;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The assertions of an application, which has no test library. */
final class Expect {
    static final Duration LIMIT = Duration.ofSeconds(15);

    private static final long POLL_MS = 5;

    private Expect() {}

    static void equal(String what, @Nullable Object actual, Object expected) {
        if (!expected.equals(actual)) {
            throw new AssertionError(what + ": expected " + expected + ", but was " + actual);
        }
    }

    static void eventually(String what, Supplier<?> actual, Object expected)
            throws InterruptedException {
        long end = System.nanoTime() + LIMIT.toNanos();
        Object last = actual.get();
        while (!Objects.equals(last, expected) && System.nanoTime() - end < 0) {
            TimeUnit.MILLISECONDS.sleep(POLL_MS);
            last = actual.get();
        }
        equal(what, last, expected);
    }

    static MpregException refused(String what, ErrorCode code, Runnable request) {
        try {
            request.run();
        } catch (MpregException e) {
            equal(what + " (" + e.getMessage() + ")", e.code(), code);
            return e;
        }
        throw new AssertionError(what + " was not refused");
    }

    static void refusedField(String field, Runnable request) {
        MpregException refusal = refused(field, ErrorCode.BAD_REQUEST, request);
        equal("the field of '" + refusal.getMessage() + "'", refusal.details().get("field"), field);
    }
}
