package io.mpreg.wire.queue;

import io.mpreg.api.MpregRequestException;
import io.mpreg.api.queue.DeadLetter;
import io.mpreg.wire.trace.CarriedValues;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** One search of a queue's dead letters for carried values, page by page. Not thread-safe. */
public final class DeadLetterSearch {

    /** The dead letters to ask for at a time. */
    public static final int PAGE = 1_000;

    private final Map<String, String> wanted;
    private final int limit;
    private final List<DeadLetter> found = new ArrayList<>();

    /**
     * Begins a search.
     *
     * @throws MpregRequestException for invalid values, or a limit below 1
     */
    public DeadLetterSearch(Map<String, String> wanted, int limit) {
        CarriedValues.check(wanted);
        if (limit < 1) {
            throw MpregRequestException.field("limit", "it must be at least 1, was " + limit);
        }
        this.wanted = wanted;
        this.limit = limit;
    }

    /** Takes the next dead letter, and returns false if the search has enough without it. */
    public boolean offer(DeadLetter letter) {
        if (isComplete()) {
            return false;
        }
        if (letter.headers().carried().entrySet().containsAll(wanted.entrySet())) {
            found.add(letter);
        }
        return true;
    }

    public boolean isComplete() {
        return found.size() == limit;
    }

    public List<DeadLetter> found() {
        return List.copyOf(found);
    }
}
