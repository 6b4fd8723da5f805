package io.mpreg.it.compatibility.twin.program;

import java.io.Serializable;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One run of a program.
 *
 * @param program its readable form, whose first line is the setup
 * @param observations the values that it has seen, by their subjects
 */
public record Trace(List<String> program, Map<String, String> observations)
        implements Serializable {
    /** The subject of a failure that has ended a run early. */
    public static final String ABORTED = "the run was aborted by";

    private static final Pattern TIME = Pattern.compile("(\\d+)~(\\d+)s");

    /** Writes a time in seconds, which equals those that differ by at most a tolerance. */
    public static String time(Duration time, long toleranceSeconds) {
        return time.plusMillis(500).toSeconds() + "~" + toleranceSeconds + "s";
    }

    /** Returns the value of a subject, or {@code nothing}. */
    public String valueOf(String subject) {
        return observations.getOrDefault(subject, "nothing");
    }

    /** Returns whether two values are equal, apart from the tolerances of their times. */
    public static boolean agree(String one, String other) {
        if (!TIME.matcher(one).replaceAll("~").equals(TIME.matcher(other).replaceAll("~"))) {
            return false;
        }
        Matcher left = TIME.matcher(one);
        Matcher right = TIME.matcher(other);
        while (left.find() && right.find()) {
            long apart = Long.parseLong(left.group(1)) - Long.parseLong(right.group(1));
            if (Math.abs(apart) > Long.parseLong(left.group(2))) {
                return false;
            }
        }
        return true;
    }
}
