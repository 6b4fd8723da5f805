package io.mpreg.cli.command;

import io.mpreg.api.Headers;
import io.mpreg.api.MpregRequestException;
import io.mpreg.cli.terminal.CommandFailure;
import io.mpreg.wire.trace.CarriedValues;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The carried values that a command sends, or by which it selects. */
final class CarriedOption {

    @Option(
            names = "--with",
            paramLabel = "NAME=VALUE",
            description = "A carried value, such as tenant=acme; may be repeated.")
    List<String> pairs = new ArrayList<>();

    Map<String, String> values() {
        try {
            return CarriedValues.typed("--with", pairs);
        } catch (MpregRequestException e) {
            throw CommandFailure.wrongUse(String.valueOf(e.getMessage()));
        }
    }

    Map<String, String> headers() {
        Map<String, String> headers = new HashMap<>();
        values().forEach((name, value) -> headers.put(Headers.CARRIED + name, value));
        return headers;
    }

    /** Returns the parameter {@code with} of a list; null for none, which an older node needs. */
    @Nullable List<String> parameter() {
        return values().isEmpty() ? null : pairs;
    }

    /** Returns the words that narrow a description; empty without values. */
    String clause() {
        return pairs.isEmpty() ? "" : " with " + String.join(" and ", pairs);
    }
}
