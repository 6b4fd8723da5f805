package io.mpreg.api.codec;

import java.io.ObjectInputFilter;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The filter of one Java deserialization, for the providers of standards that need one. It applies
 * given rules and the JVM's own filter, limits arrays by the size of the input, and keeps the
 * reason of a refusal. MPREG itself deserializes nothing.
 *
 * <p><b>Threads.</b> For one stream, on one thread.
 *
 * @since 0.3
 */
public final class SerialFilter implements ObjectInputFilter {
    /** The patterns of the JDK's value types and collections. */
    public static final String JDK_VALUES =
            "java.lang.String;java.lang.Boolean;java.lang.Character;java.lang.Number;"
                    + "java.lang.Byte;java.lang.Short;java.lang.Integer;java.lang.Long;"
                    + "java.lang.Float;java.lang.Double;java.lang.Enum;java.lang.Object;"
                    + "java.lang.StringBuffer;java.lang.StringBuilder;"
                    // Parts of the JDK's lists, sorted maps and calendars.
                    + "java.io.Serializable;java.lang.Comparable;java.lang.CharSequence;"
                    + "java.lang.String$CaseInsensitiveComparator;sun.util.calendar.ZoneInfo;"
                    + "java.math.*;java.time.*;java.util.*;java.net.URI;"
                    + "java.sql.Date;java.sql.Time;java.sql.Timestamp";

    /** A hash table is at most that much longer than its serialized entries. */
    private static final int ELEMENTS_PER_BYTE = 4;

    private static final int SPARE_ELEMENTS = 1024;

    private final ObjectInputFilter rules;
    private final @Nullable ObjectInputFilter ofJvm;
    private final String setting;

    /** The stream states the length of an array, which is allocated before it is read. */
    private long elementsLeft;

    private @Nullable String refusal;

    /**
     * Creates a filter.
     *
     * @param ofJvm the filter that the stream had before
     * @param size the number of bytes in the stream
     * @param setting the place where users change the rules, for the reason of a refusal
     */
    public SerialFilter(
            ObjectInputFilter rules, @Nullable ObjectInputFilter ofJvm, int size, String setting) {
        this.rules = rules;
        this.ofJvm = ofJvm;
        this.setting = setting;
        this.elementsLeft = (long) ELEMENTS_PER_BYTE * size + SPARE_ELEMENTS;
    }

    /**
     * Converts patterns as people write them, with commas or blanks between them, to the syntax of
     * {@link ObjectInputFilter.Config#createFilter}. There these are parts of a class's name, which
     * then never matches.
     */
    public static String patterns(String written) {
        return written.isEmpty()
                ? written
                : written.strip()
                        .replaceAll("\\s*=\\s*", "=")
                        .replaceAll("!\\s+", "!")
                        .replaceAll("[\\s,;]+", ";");
    }

    /** Returns the first reason for which this filter has refused, with its remedy. */
    public Optional<String> refusal() {
        return Optional.ofNullable(refusal);
    }

    @Override
    public Status checkInput(FilterInfo next) {
        elementsLeft -= Math.max(0, next.arrayLength());
        if (elementsLeft < 0) {
            return refuse("the object states arrays that are longer than its message; discard it");
        }
        if (ofJvm != null && ofJvm.checkInput(next) == Status.REJECTED) {
            return refuse("the JVM's filter refuses " + describe(next) + "; see jdk.serialFilter");
        }
        Status status = rules.checkInput(next);
        if (status == Status.REJECTED) {
            return refuse(
                    "the object filter refuses "
                            + describe(next)
                            + "; if you trust its senders, allow the class or raise the limit with "
                            + setting);
        }
        return status;
    }

    private Status refuse(String reason) {
        if (refusal == null) {
            refusal = reason;
        }
        return Status.REJECTED;
    }

    private static String describe(FilterInfo next) {
        Class<?> type = next.serialClass();
        return (type == null ? "an object" : type.getTypeName())
                + " at depth "
                + next.depth()
                + ", reference "
                + next.references();
    }
}
