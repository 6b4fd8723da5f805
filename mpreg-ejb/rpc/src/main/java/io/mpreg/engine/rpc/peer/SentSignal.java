package io.mpreg.engine.rpc.peer;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.api.Payload;
import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.bin.BinaryWriter;
import io.mpreg.wire.text.LogText;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;

/**
 * A signal on its way to a workflow.
 *
 * @param id the id of this sending, which gives its order
 * @param chosenId the id that its sender has given it
 */
public record SentSignal(
        String id, String requestId, String name, Payload payload, Optional<String> chosenId) {
    /** Returns the form in which a refused cancellation becomes a dead letter. */
    public static SentSignal cancellation(String id, String requestId) {
        return new SentSignal(
                id, requestId, SignalAddress.CANCELLATION, Payload.NULL, Optional.empty());
    }

    /** Returns the id that tells a repetition from a second signal of its name. */
    public String key() {
        return chosenId.orElse(id);
    }

    /** Returns the refusal of a signal that its workflow will never take. */
    public MpregException conflict(String reason) {
        return MpregException.of(
                ErrorCode.CONFLICT,
                "workflow '"
                        + LogText.of(requestId)
                        + "' does not take the signal '"
                        + name
                        + "': "
                        + reason,
                Map.of("requestId", requestId, "signal", name));
    }

    /** Returns the text that a question to another node carries. */
    public String toText() {
        return Base64.getEncoder()
                .encodeToString(
                        BinaryWriter.record(
                                out -> {
                                    out.text(id)
                                            .text(requestId)
                                            .text(name)
                                            .text(payload.contentType())
                                            .sized(payload.bytes());
                                    chosenId.ifPresent(out::text);
                                }));
    }

    public static SentSignal of(String text) {
        BinaryReader in = BinaryReader.record(Base64.getDecoder().decode(text));
        return new SentSignal(
                in.text(),
                in.text(),
                in.text(),
                new Payload(in.text(), in.sized()),
                in.hasMoreFields() ? Optional.of(in.text()) : Optional.empty());
    }
}
