package io.mpreg.wire.rpc;

import io.mpreg.api.MpregException;
import io.mpreg.api.workflow.WorkflowState;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The answer of {@code rpc.positions}, which has each id of the question in one of its parts.
 *
 * @param open the first round that is not final, by id; 0 for a workflow without stages
 * @param ended the ids whose workflows have ended, or are unknown to all nodes that could have them
 * @param failed the code of the error, by id
 */
public record WorkflowPositions(
        Map<String, Integer> open, List<String> ended, Map<String, String> failed) {

    /** The most ids in one question. */
    public static final int MAX_IDS = 200;

    public WorkflowPositions {
        open = Collections.unmodifiableMap(new LinkedHashMap<>(open));
        ended = List.copyOf(ended);
        failed = Collections.unmodifiableMap(new LinkedHashMap<>(failed));
    }

    /** Collects the answers for single ids. Not thread-safe. */
    public static final class Builder {
        private final Map<String, Integer> open = new LinkedHashMap<>();
        private final List<String> ended = new ArrayList<>();
        private final Map<String, String> failed = new LinkedHashMap<>();

        public void known(String id, WorkflowState state, int round) {
            if (state.isFinal()) {
                ended.add(id);
            } else {
                open.put(id, round);
            }
        }

        public void unknown(String id) {
            ended.add(id);
        }

        public void failed(String id, MpregException failure) {
            failed.put(id, failure.code().id());
        }

        public WorkflowPositions build() {
            return new WorkflowPositions(open, ended, failed);
        }
    }
}
