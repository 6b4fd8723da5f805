package io.mpreg.engine.rpc.history;

import io.mpreg.api.MpregRequestException;
import io.mpreg.api.workflow.WorkflowInfo;
import java.util.Comparator;

/**
 * A place in the list of submitted requests, newest first. It holds for every store, so that their
 * pages can be merged.
 */
public record WorkflowCursor(long since, String requestId) implements Comparable<WorkflowCursor> {

    /** The order of a list. */
    public static final Comparator<WorkflowInfo> NEWEST_FIRST =
            Comparator.comparing(WorkflowCursor::of);

    /** Returns the place of a request. */
    public static WorkflowCursor of(WorkflowInfo info) {
        return new WorkflowCursor(info.submittedAt().toEpochMilli(), info.requestId());
    }

    /** Reads the text of a cursor. */
    public static WorkflowCursor parse(String text) {
        int end = text.indexOf('_');
        try {
            return new WorkflowCursor(
                    Long.parseLong(text.substring(0, Math.max(0, end))), text.substring(end + 1));
        } catch (NumberFormatException e) {
            throw MpregRequestException.field("cursor", "it was not returned by this operation");
        }
    }

    public String text() {
        return since + "_" + requestId;
    }

    @Override
    public int compareTo(WorkflowCursor other) {
        int byTime = Long.compare(other.since, since);
        return byTime != 0 ? byTime : other.requestId.compareTo(requestId);
    }
}
