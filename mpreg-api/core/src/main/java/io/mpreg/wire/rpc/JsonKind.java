package io.mpreg.wire.rpc;

import io.mpreg.api.Payload;
import java.util.regex.Pattern;

/** The kinds of JSON values between which no codec of MPREG converts. */
public enum JsonKind {
    /** Null, a value that is not known yet, or a parameter that may take several kinds. */
    ANY("any value"),
    OBJECT("an object"),
    LIST("a list"),
    /** A number or a boolean, also in quotes. */
    SCALAR("a number or a boolean"),
    TEXT("a text");

    private static final int MAX_SCALAR_BYTES = 128;
    private static final Pattern QUOTED_SCALAR =
            Pattern.compile("(?i)\"([-+.\\de]+|true|false|NaN|.*Infinity)\"\\s*");

    final String noun;

    JsonKind(String noun) {
        this.noun = noun;
    }

    boolean admits(JsonKind given) {
        return this == ANY || given == ANY || this == given;
    }

    /** Returns the kind of a value without parsing it. */
    public static JsonKind of(Payload value) {
        if (!value.isJson() || value.size() == 0) {
            return ANY;
        }
        return switch (value.bytes()[0]) {
            case '{' -> OBJECT;
            case '[' -> LIST;
            case '"' ->
                    value.size() <= MAX_SCALAR_BYTES
                                    && QUOTED_SCALAR.matcher(value.text()).matches()
                            ? SCALAR
                            : TEXT;
            case 'n', ' ', '\t', '\r', '\n' -> ANY;
            default -> SCALAR;
        };
    }
}
