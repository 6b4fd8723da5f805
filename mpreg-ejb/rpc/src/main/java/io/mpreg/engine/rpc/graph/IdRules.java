package io.mpreg.engine.rpc.graph;

import io.mpreg.api.MpregRequestException;
import io.mpreg.wire.name.SegmentEscape;
import java.nio.charset.StandardCharsets;

/** The rules for the ids that a caller chooses. */
public final class IdRules {

    private static final int MAX_ID_LENGTH = 200;
    private static final int MAX_ESCAPED_BYTES = 400;

    private IdRules() {}

    /** Returns the id of a request, or refuses it. */
    public static String checkedRequestId(String id) {
        return checkedAsSegment(checked("requestId", id, MAX_ID_LENGTH));
    }

    /** Checks that the escaped id fits into a topic. */
    private static String checkedAsSegment(String id) {
        int bytes = SegmentEscape.segment(id).getBytes(StandardCharsets.UTF_8).length;
        if (bytes > MAX_ESCAPED_BYTES) {
            throw MpregRequestException.field(
                    "requestId",
                    "it has "
                            + bytes
                            + " bytes as a segment of a topic, at most "
                            + MAX_ESCAPED_BYTES
                            + " are allowed");
        }
        return id;
    }

    public static boolean isValid(String id, int longest) {
        return !id.isBlank() && id.length() <= longest;
    }

    public static String checked(String field, String id, int longest) {
        if (!isValid(id, longest)) {
            throw MpregRequestException.field(
                    field, "it must have 1 to " + longest + " characters, has " + id.length());
        }
        return id;
    }
}
