package io.mpreg.engine.rpc.spi;

import io.mpreg.api.Payload;
import io.mpreg.engine.gate.Caller;
import io.mpreg.wire.form.Form;
import java.util.Base64;
import java.util.List;
import java.util.Optional;

/**
 * A durable request in a backup. The names of the components are part of that format.
 *
 * @param records its result if it has ended, or a block of the archive; otherwise the request, and
 *     then its facts
 */
public record SavedRequest(String id, boolean ended, List<Part> records) {
    public static final Form<SavedRequest> FORM = Form.of(SavedRequest.class);

    /** A stored record. */
    public record Part(String contentType, String base64) {
        public static Part of(Payload stored) {
            return new Part(
                    stored.contentType(), Base64.getEncoder().encodeToString(stored.bytes()));
        }

        public Payload payload() {
            return new Payload(contentType, Base64.getDecoder().decode(base64));
        }
    }

    /** The question for the requests of a store whose ids come after one. */
    public record Query(Caller reader, String after) {}

    /**
     * Some requests of a store.
     *
     * @param hidden the number of those in this range that the reader may not see
     * @param last the id after which more follow
     * @param moved a count of the requests that have left the store
     */
    public record Page(List<SavedRequest> requests, int hidden, Optional<String> last, long moved) {
        public static final Page NONE = new Page(List.of(), 0, Optional.empty(), 0);
    }
}
