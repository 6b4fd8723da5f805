package io.mpreg.api.queue;

import io.mpreg.api.spi.RootCause;
import java.util.List;
import java.util.concurrent.ExecutionException;

/**
 * The class and stack of the exception for which a delivery is rejected. A dead letter keeps those
 * of its last attempt.
 *
 * <pre>{@code
 * delivery.nack(Refusal.requeue(e.toString()), ExceptionText.of(e));
 * }</pre>
 *
 * <p><b>Threads.</b> Immutable.
 *
 * @param type the name of the class; cut to one line of 256 characters
 * @param stack the frames of the exception and its causes; cut to 4,096 characters
 * @since 0.5
 */
public record ExceptionText(String type, String stack) {

    private static final int MAX_TYPE = 256;
    private static final int MAX_STACK = 4096;

    /** The room for the line that counts the omitted frames. */
    private static final int MORE = 24;

    public ExceptionText {
        type = cut(type.lines().findFirst().orElse(""), MAX_TYPE);
        stack = cut(stack, MAX_STACK);
    }

    /**
     * Describes an exception without its messages, which belong into the refusal's reason. Each
     * cause gets a share of the room, so that a deep stack does not hide the root cause.
     */
    public static ExceptionText of(Throwable failure) {
        if (failure instanceof ExecutionException && failure.getCause() != null) {
            return describe(failure.getCause());
        }
        return describe(failure);
    }

    private static ExceptionText describe(Throwable failure) {
        List<Throwable> causes = RootCause.chain(failure);
        StringBuilder text = new StringBuilder();
        for (int i = 0; i < causes.size(); i++) {
            text.append(i == 0 ? "" : "\nCaused by: ").append(causes.get(i).getClass().getName());
            append(text, causes.get(i).getStackTrace(), MAX_STACK * (i + 1) / causes.size());
        }
        return new ExceptionText(failure.getClass().getName(), text.toString());
    }

    private static void append(StringBuilder text, StackTraceElement[] frames, int end) {
        for (int i = 0; i < frames.length; i++) {
            String line = "\n    at " + frames[i];
            if (text.length() + line.length() > end - MORE) {
                text.append("\n    ... ").append(frames.length - i).append(" more");
                return;
            }
            text.append(line);
        }
    }

    private static String cut(String text, int max) {
        if (text.length() <= max) {
            return text;
        }
        return text.substring(0, Character.isHighSurrogate(text.charAt(max - 1)) ? max - 1 : max);
    }
}
