package io.mpreg.engine.rpc.graph;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregRequestException;
import io.mpreg.api.rpc.Command;
import io.mpreg.api.spi.Backoff;
import io.mpreg.api.workflow.Retry;
import io.mpreg.engine.rpc.spi.RpcSettings;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The meaning of a command's {@link Retry}: which failures are tried again, and after what pause.
 */
public final class RetryRules {

    private static final int MAX_ATTEMPTS = 10_000;
    private static final int MAX_TYPES = 100;
    private static final int MAX_DOUBLINGS = 6;

    private RetryRules() {}

    static void check(String command, Retry rule) {
        String of = "of command '" + command + "' ";
        if (rule.attempts() < 1 || rule.attempts() > MAX_ATTEMPTS) {
            throw MpregRequestException.field(
                    "retry.attempts",
                    of + "must be 1 to " + MAX_ATTEMPTS + ", was " + rule.attempts());
        }
        if (rule.backoff().isNegative()) {
            throw MpregRequestException.field("retry.backoff", of + "must not be negative");
        }
        if (rule.on().size() > MAX_TYPES || rule.on().stream().anyMatch(String::isBlank)) {
            throw MpregRequestException.field(
                    "retry.on",
                    of + "must name at most " + MAX_TYPES + " types, none of them empty");
        }
    }

    /**
     * Returns the pause before a command's next try; empty if its end is final.
     *
     * @param failures the number of its failed tries, this one included
     */
    public static Optional<Duration> pause(Command command, int failures, CommandEnd end) {
        return command.retry()
                .filter(rule -> failures < rule.attempts() && covers(rule, end))
                .map(rule -> RpcSettings.bounded(rule.backoff()).toMillis())
                .map(first -> new Backoff(first, first << MAX_DOUBLINGS).pause(failures - 1L))
                .map(RpcSettings::bounded);
    }

    /**
     * Returns the types of the refusals after which a command's next try is not its last.
     *
     * @param failures the number of its failed tries so far
     */
    public static List<String> repeatedRefusals(Command command, int failures) {
        return command.retry()
                .filter(rule -> failures + 1 < rule.attempts())
                .map(rule -> rule.on().stream().map(String::strip).toList())
                .orElse(List.of());
    }

    private static boolean covers(Retry rule, CommandEnd end) {
        if (end instanceof CommandEnd.Failed failed) {
            return !failed.type().equals(FailureType.UNSENDABLE_VALUE)
                    && covers(rule, failed.code(), failed.type());
        }
        return end instanceof CommandEnd.TimedOut
                && covers(rule, ErrorCode.CALL_TIMED_OUT, FailureType.NONE);
    }

    private static boolean covers(Retry rule, ErrorCode code, FailureType type) {
        return rule.on().isEmpty()
                ? !type.refusal() && code != ErrorCode.FORBIDDEN
                : rule.on().stream()
                        .map(String::strip)
                        .anyMatch(named -> named.equalsIgnoreCase(code.id()) || type.is(named));
    }
}
