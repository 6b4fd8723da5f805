package io.mpreg.cli.terminal;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import java.nio.file.NoSuchFileException;

/** The failure of a command, with MPREG's error code and the exit code. */
public final class CommandFailure extends RuntimeException {
    private static final long serialVersionUID = 1L;
    private static final int REFUSED = 1;
    private static final int WRONG_USE = 2;
    private static final int UNREACHABLE = 3;

    private final int exitCode;
    private final String code;
    private transient Row details = Row.of();

    private CommandFailure(int exitCode, String code, String message) {
        super(code + ": " + message);
        this.exitCode = exitCode;
        this.code = code;
    }

    /** Creates the failure for wrong arguments. */
    public static CommandFailure wrongUse(String message) {
        return new CommandFailure(WRONG_USE, ErrorCode.BAD_REQUEST.id(), message);
    }

    /** Creates the failure for an argument or variable of which the JVM has lost characters. */
    public static CommandFailure undecodable(String what) {
        return wrongUse(what + " has characters that the locale cannot read; set LC_ALL=C.UTF-8");
    }

    /**
     * Creates the failure for an error code, and adds the next step where the node cannot know it.
     */
    public static CommandFailure of(String code, String message) {
        String hint =
                code.equals(ErrorCode.NOT_AUTHENTICATED.id())
                        ? "; check --user and its password, or --token-file"
                        : "";
        return new CommandFailure(REFUSED, code, withoutCode(message) + hint);
    }

    /** Creates the failure for a node that gives no answer at all. */
    public static CommandFailure unreachable(String message) {
        return new CommandFailure(
                UNREACHABLE,
                ErrorCode.UNAVAILABLE.id(),
                withoutCode(message) + " (--on chooses the node)");
    }

    /** Returns the failure for a node that has the request, and is slow. */
    public static CommandFailure unanswered(String message) {
        return new CommandFailure(UNREACHABLE, ErrorCode.UNAVAILABLE.id(), message);
    }

    private static String withoutCode(String message) {
        return message.replaceFirst("^MPREG-\\d+:? *", "");
    }

    /** Converts whatever a command threw. */
    public static CommandFailure of(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof CommandFailure known) {
                return known;
            }
            if (cause instanceof MpregException refused) {
                return of(refused.code().id(), String.valueOf(refused.getMessage()));
            }
            if (cause instanceof IllegalArgumentException) {
                return wrongUse(String.valueOf(cause.getMessage()));
            }
        }
        return of(ErrorCode.INTERNAL.id(), failure.toString());
    }

    /** Creates the failure for a file that the user named. */
    public static CommandFailure ofFile(Object file, Exception cause) {
        return wrongUse(
                cause instanceof NoSuchFileException
                        ? "there is no file " + file
                        : "the file " + file + " cannot be used: " + cause);
    }

    /** Returns whether this is a refusal because something is unavailable for now. */
    public boolean isOutage() {
        return exitCode == REFUSED && code.equals(ErrorCode.UNAVAILABLE.id());
    }

    /** Returns whether the user lacks a right. */
    public boolean isDenial() {
        return code.equals(ErrorCode.FORBIDDEN.id());
    }

    /** Adds the details of a node's error, and returns this failure. */
    public CommandFailure with(Row errorDetails) {
        details = errorDetails;
        return this;
    }

    /** Returns the details of a node's error; none for other failures. */
    public Row details() {
        return details;
    }

    int exitCode() {
        return exitCode;
    }

    String code() {
        return code;
    }
}
