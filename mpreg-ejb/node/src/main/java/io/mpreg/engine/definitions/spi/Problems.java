package io.mpreg.engine.definitions.spi;

import io.mpreg.api.ErrorCode;
import io.mpreg.api.MpregException;
import io.mpreg.wire.Fields;
import io.mpreg.wire.text.LogText;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** All that is wrong with a file, by line. Not thread-safe. */
public final class Problems {

    /** The number of problems that a refusal lists; it counts the others. */
    private static final int MAX_LISTED = 50;

    private record Problem(int line, ErrorCode code, String message) {

        String text() {
            return line == 0 ? message : "line " + line + ": " + message;
        }

        Map<String, Object> json() {
            Map<String, Object> json = new LinkedHashMap<>();
            json.put("line", line);
            json.put("code", code.id());
            json.put("message", message);
            return json;
        }
    }

    private final List<Problem> listed = new ArrayList<>();
    private int count;

    int count() {
        return count;
    }

    /** Runs a check of a definition, and records its refusal; returns whether it has passed. */
    public boolean check(Place place, Runnable check) {
        try {
            check.run();
            return true;
        } catch (MpregException e) {
            add(place, e);
            return false;
        }
    }

    /** Records a refusal, in the line of the setting that it names. */
    public void add(Place place, MpregException refusal) {
        Fields details = new Fields(refusal.details());
        String key = Shape.keyOf(details.text("field", "").replaceFirst("[.\\[].*", ""));
        Integer line = place.lines().get(key);
        String message =
                line != null && details.has("reason")
                        ? key + ": " + details.fields().get("reason")
                        : String.valueOf(refusal.getMessage());
        add(line == null ? place : place.at(line), refusal.code(), message);
    }

    void add(Place place, String message) {
        add(place, ErrorCode.BAD_REQUEST, message);
    }

    private void add(Place place, ErrorCode code, String message) {
        String subject = place.kind() + " '" + Fields.shortened(place.name()) + "'";
        add(place.line(), code, message.startsWith(subject) ? message : subject + ": " + message);
    }

    void add(int line, ErrorCode code, String message) {
        if (++count <= MAX_LISTED) {
            listed.add(new Problem(line, code, LogText.message(message)));
        }
    }

    /**
     * Refuses the file if it has a problem. The error has the code of the first one, and the detail
     * {@code problems}.
     */
    public void refuse() {
        if (count == 0) {
            return;
        }
        listed.sort(Comparator.comparingInt(Problem::line));
        String lines =
                listed.stream().map(one -> "\n  " + one.text()).collect(Collectors.joining());
        Map<String, Object> details = new LinkedHashMap<>();
        details.put("problems", listed.stream().map(Problem::json).toList());
        if (count > MAX_LISTED) {
            details.put("omitted", count - MAX_LISTED);
        }
        throw MpregException.of(
                listed.get(0).code,
                count == 1
                        ? listed.get(0).text()
                        : "the file has "
                                + count
                                + " problems:"
                                + lines
                                + (count > MAX_LISTED
                                        ? "\n  and " + (count - MAX_LISTED) + " more"
                                        : ""),
                details);
    }
}
