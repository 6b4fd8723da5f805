package io.mpreg.wire.form;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.MpregLimitException;
import io.mpreg.wire.Fields;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The error of a node in the client protocol. */
public final class ErrorForms {

    /** The code of a later release reads as {@link ErrorCode#INTERNAL}, and leads the message. */
    public static final Form<MpregException> ERROR =
            Form.byHand(
                    List.of("code", "message", "details"),
                    ErrorForms::read,
                    (error, out) -> {
                        out.put("code", error.code().id());
                        out.put("message", error.getMessage());
                        out.put("details", error.details());
                    });

    private ErrorForms() {}

    private static MpregException read(Fields error) {
        String id = error.text("code", "");
        Map<String, Object> details = new HashMap<>();
        error.object("details")
                .fields()
                .forEach(
                        (name, value) -> {
                            if (value != null) {
                                details.put((String) name, value);
                            }
                        });
        String message = error.text("message", "the node gives no reason");
        ErrorCode code = ErrorCode.of(id).orElse(ErrorCode.INTERNAL);
        if (code == ErrorCode.LIMIT_REACHED && details.containsKey("retryAfterMs")) {
            return MpregLimitException.refusal(message, details);
        }
        return code.id().equals(id)
                ? MpregException.of(code, message, details)
                : MpregException.of(code, id + ": " + message, details);
    }
}
