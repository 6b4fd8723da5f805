package io.mpreg.jms.message;

import io.mpreg.api.codec.SerialFilter;
import io.mpreg.jms.error.JmsErrors;
import jakarta.jms.MessageFormatException;
import java.io.ObjectInputFilter;
import java.io.Serializable;
import java.util.Objects;

/**
 * The classes that a received {@code ObjectMessage} may contain, in the syntax of {@link
 * ObjectInputFilter.Config#createFilter}.
 *
 * <pre>{@code
 * ObjectFilter filter = ObjectFilter.of("com.example.orders.**;maxdepth=100");
 * }</pre>
 *
 * <p>The first pattern that matches a class decides: first the given ones, then those of the system
 * property {@value #PROPERTY}, then the JDK's value types and collections. Any other class is
 * refused, and so is what the JVM's own filter refuses. A graph may be 32 objects deep and have a
 * million references, unless the patterns have other limits.
 *
 * <p><b>Threads.</b> Immutable.
 *
 * @since 0.3
 */
public final class ObjectFilter implements Serializable {

    /** The system property with patterns for all connection factories. */
    public static final String PROPERTY = "mpreg.jms.object-filter";

    /** The filter without patterns of its own. */
    public static final ObjectFilter DEFAULT = new ObjectFilter("");

    private static final long serialVersionUID = 1L;

    private static final String LIMITS = "maxdepth=32;maxrefs=1000000";
    private static final String VALUES = SerialFilter.JDK_VALUES + ";io.mpreg.jms.destination.*";

    private final String patterns;

    private ObjectFilter(String patterns) {
        this.patterns = patterns;
    }

    /**
     * Creates a filter.
     *
     * @param patterns patterns and limits, separated by semicolons, commas or blanks; {@code *}
     *     allows every class
     * @throws IllegalArgumentException if a pattern is malformed
     */
    public static ObjectFilter of(String patterns) {
        String plain = SerialFilter.patterns(patterns);
        ObjectInputFilter unused = compile(plain, "");
        return new ObjectFilter(plain);
    }

    /** Returns the JDK's filter for these rules. */
    ObjectInputFilter compile() throws MessageFormatException {
        String global = System.getProperty(PROPERTY, "");
        try {
            return compile(patterns, SerialFilter.patterns(global));
        } catch (IllegalArgumentException e) {
            throw JmsErrors.messageFormat(
                    "the system property "
                            + PROPERTY
                            + " is malformed ("
                            + e.getMessage()
                            + "); write it as for jdk.serialFilter",
                    e);
        }
    }

    /* The first pattern of a class counts, but the last value of a limit. */
    private static ObjectInputFilter compile(String own, String global) {
        return Objects.requireNonNull(
                ObjectInputFilter.Config.createFilter(
                        String.join(";", LIMITS, own, global, VALUES, "!*", own)));
    }

    /** Returns the given patterns. */
    @Override
    public String toString() {
        return patterns;
    }
}
