package io.mpreg.wire.rpc;

import io.mpreg.api.MpregException;
import java.util.HashMap;
import java.util.Map;

/**
 * The failure of a function that has not run, because the arguments do not fit its parameters.
 * Another version of its application may take the call.
 */
public final class UnreadableArguments {

    /** One of the {@code supertypes} of the error in {@code rpc.return}. */
    public static final String TYPE = "mpreg.UnreadableArguments";

    private UnreadableArguments() {}

    /** Marks the failure to bind the arguments. */
    public static MpregException of(MpregException failure) {
        Map<String, Object> details = new HashMap<>(failure.details());
        details.put(TYPE, true);
        return MpregException.of(failure.code(), ThrownFailures.message(failure), details, failure);
    }

    static boolean is(MpregException failure) {
        return failure.details().containsKey(TYPE);
    }
}
