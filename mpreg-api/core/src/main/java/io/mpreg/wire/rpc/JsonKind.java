package io.mpreg.wire.rpc;

import io.mpreg.api.Payload;
import java.math.BigDecimal;
import java.util.regex.Pattern;

/** The kinds of JSON values between which no codec of MPREG converts. */
public enum JsonKind {
    /** Null, a value that is not known yet, or a parameter that may take several kinds. */
    ANY("any value"),
    OBJECT("an object"),
    LIST("a list"),
    BOOLEAN("a boolean"),
    /** A number without a fraction, such as {@code 3.0}. */
    INTEGER("a whole number"),
    /** A value with a fraction, or a parameter that takes any number. */
    NUMBER("a decimal number"),
    TEXT("a text");

    private static final int MAX_SCALAR_BYTES = 128;
    private static final Pattern FINITE =
            Pattern.compile("[-+]?(\\d+(\\.\\d*)?|\\.\\d+)([eE][-+]?\\d{1,8})?");
    private static final Pattern NOT_FINITE = Pattern.compile("NaN|[-+]?Infinity");

    final String noun;

    JsonKind(String noun) {
        this.noun = noun;
    }

    boolean admits(JsonKind given) {
        return this == ANY || given == ANY || this == given || (this == NUMBER && given == INTEGER);
    }

    /** Returns the kind of a value. Numbers and booleans may be in quotes. */
    public static JsonKind of(Payload value) {
        if (!value.isJson() || value.size() == 0) {
            return ANY;
        }
        return switch (value.bytes()[0]) {
            case '{' -> OBJECT;
            case '[' -> LIST;
            case '"' -> value.size() <= MAX_SCALAR_BYTES ? ofScalar(unquoted(value.text())) : TEXT;
            case 'n', ' ', '\t', '\r', '\n' -> ANY;
            default -> value.size() <= MAX_SCALAR_BYTES ? ofScalar(value.text().strip()) : ANY;
        };
    }

    private static String unquoted(String json) {
        return json.substring(1, Math.max(1, json.lastIndexOf('"')));
    }

    private static JsonKind ofScalar(String text) {
        if (FINITE.matcher(text).matches()) {
            return new BigDecimal(text).stripTrailingZeros().scale() > 0 ? NUMBER : INTEGER;
        }
        if (text.equalsIgnoreCase("true") || text.equalsIgnoreCase("false")) {
            return BOOLEAN;
        }
        return NOT_FINITE.matcher(text).matches() ? NUMBER : TEXT;
    }
}
