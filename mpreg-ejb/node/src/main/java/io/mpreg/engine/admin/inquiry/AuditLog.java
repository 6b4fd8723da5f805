package io.mpreg.engine.admin.inquiry;

import io.mpreg.engine.gate.Caller;
import io.mpreg.wire.text.LogText;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** The log of all changes that were requested over REST. */
public final class AuditLog {
    private static final Logger LOG = System.getLogger("io.mpreg.audit");

    private AuditLog() {}

    /**
     * Writes one line. The payload and headers of a message, the steps and arguments of a workflow,
     * a file and the secret of a lease, are left out.
     */
    public static void write(Caller caller, String action, Map<?, ?> fields, String outcome) {
        String arguments =
                fields.entrySet().stream()
                        .filter(
                                field ->
                                        !Set.of(
                                                        "payload",
                                                        "headers",
                                                        "commands",
                                                        "args",
                                                        "setArgs",
                                                        "file",
                                                        "base64")
                                                .contains(field.getKey()))
                        .map(
                                field ->
                                        " "
                                                + field.getKey()
                                                + "='"
                                                + LogText.message(shown(field))
                                                + "'")
                        .collect(Collectors.joining());
        LOG.log(
                Level.INFO,
                "audit: {0} ({1}): {2}{3}: {4}",
                caller.principal().isEmpty()
                        ? "anonymous"
                        : "user '" + LogText.of(caller.principal()) + "'",
                LogText.of(caller.application()),
                action,
                arguments,
                LogText.of(outcome));
    }

    /* A lease is its secret, a colon, and the name of its lock. */
    private static String shown(Map.Entry<?, ?> field) {
        String text = String.valueOf(field.getValue());
        return field.getKey().equals("lease") ? text.replaceFirst("[^:]*", "*") : text;
    }
}
