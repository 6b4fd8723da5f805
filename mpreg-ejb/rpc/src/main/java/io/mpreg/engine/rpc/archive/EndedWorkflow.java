package io.mpreg.engine.rpc.archive;

import io.mpreg.api.workflow.StopCause;
import io.mpreg.api.workflow.WorkflowState;
import io.mpreg.engine.rpc.history.Origin;
import io.mpreg.engine.rpc.history.Waits;
import io.mpreg.engine.rpc.spi.DurableSettings;
import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.bin.BinaryWriter;
import java.util.List;
import java.util.Optional;

/**
 * The facts about an ended workflow that last as long as its id.
 *
 * @param digest the first 64 bits of its digest
 * @param keepsResult whether its result must last as long
 * @param signals a {@link #signal} for each that it has taken in its last round, and the marks of
 *     earlier ones
 * @param carried the text of its carried values. The archive, which is not listed, has them only in
 *     the record of a result
 */
public record EndedWorkflow(
        String id,
        long digest,
        Origin origin,
        WorkflowState state,
        Optional<StopCause> cause,
        long since,
        long endedAt,
        boolean keepsResult,
        List<String> signals,
        String carried) {
    /** Returns the text for a signal with a name and an id. */
    public static String signal(String name, String signalId) {
        return name + " " + signalId;
    }

    /** Returns the time at which its id is free again. */
    public long expiry(DurableSettings settings) {
        return Waits.after(endedAt, settings.resultTime(isKeptFailure()));
    }

    boolean isKeptFailure() {
        return keepsResult && state != WorkflowState.SUCCEEDED;
    }

    void write(BinaryWriter out) {
        out.text(id)
                .fixed(digest)
                .text(origin.owner())
                .text(origin.functions())
                .text(origin.kind())
                .text(state.name())
                .text(cause.map(StopCause::name).orElse(""))
                .fixed(since)
                .fixed(endedAt)
                .flag(keepsResult)
                .texts(signals);
    }

    static EndedWorkflow read(BinaryReader in, long shift) {
        return new EndedWorkflow(
                in.text(),
                in.fixed(),
                new Origin(in.text(), in.text(), in.text()),
                WorkflowState.valueOf(in.text()),
                Optional.of(in.text()).filter(name -> !name.isEmpty()).map(StopCause::valueOf),
                in.fixed(),
                in.fixed() + shift,
                in.flag(),
                in.list(BinaryReader::text),
                "");
    }
}
