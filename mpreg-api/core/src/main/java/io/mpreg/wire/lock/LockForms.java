package io.mpreg.wire.lock;

import static io.mpreg.wire.form.FieldTypes.FLAG;
import static io.mpreg.wire.form.FieldTypes.TEXT;

import io.mpreg.api.lock.LockInfo;
import io.mpreg.api.lock.LockSpec;
import io.mpreg.wire.form.Form;
import io.mpreg.wire.form.Nothing;
import io.mpreg.wire.form.Operation;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** The operations of locks. */
public final class LockForms {

    /**
     * The request for a lease.
     *
     * @param detached true if the lease outlasts its connection
     * @param requestId the name under which its connection can cancel the wait
     */
    public record Acquisition(
            String lock,
            Duration ttl,
            Duration waitFor,
            boolean detached,
            Optional<String> requestId) {

        /** Returns the request for a lease that its client renews and releases. */
        public static Acquisition detached(LockSpec spec) {
            return new Acquisition(spec.name(), spec.ttl(), spec.waitFor(), true, Optional.empty());
        }

        /** Returns a copy that can be cancelled. */
        public Acquisition requestId(String id) {
            return new Acquisition(lock, ttl, waitFor, detached, Optional.of(id));
        }

        /** Returns the checked request. */
        public LockSpec spec() {
            return new LockSpec(lock, ttl, waitFor);
        }
    }

    /**
     * The answer to an acquisition.
     *
     * @param holder the present holder, if the lock is not acquired
     */
    public record Grant(
            boolean acquired, Optional<String> lease, OptionalLong fence, Optional<String> holder) {

        public static Grant of(String lease, long fence) {
            return new Grant(true, Optional.of(lease), OptionalLong.of(fence), Optional.empty());
        }

        public static Grant refused(String holder) {
            return new Grant(false, Optional.empty(), OptionalLong.empty(), Optional.of(holder));
        }
    }

    public static final Form<LockInfo> INFO = Form.of(LockInfo.class);

    public static final Operation<Acquisition, Grant> ACQUIRE =
            Operation.of(
                    "lock.acquire",
                    Form.builder(Acquisition.class)
                            .required("ttl")
                            .rename("waitFor", "waitMs")
                            .omitPreset("waitFor", "detached")
                            .build(),
                    Form.of(Grant.class));

    public static final Operation<String, Boolean> CANCEL =
            Operation.of("lock.cancel", TEXT.in("requestId"), FLAG.in("cancelled"));

    public static final Operation<String, Boolean> RENEW =
            Operation.of("lock.renew", TEXT.in("lease"), FLAG.in("held"));

    public static final Operation<String, Boolean> RELEASE =
            Operation.of("lock.release", TEXT.in("lease"), FLAG.in("released"));

    public static final Operation<String, Boolean> REVOKE =
            Operation.of("lock.revoke", TEXT.in("lock"), FLAG.in("revoked"));

    public static final Operation<Nothing, List<LockInfo>> LIST =
            Operation.of("lock.list", Nothing.FORM, INFO.list().in("locks"));

    private LockForms() {}
}
