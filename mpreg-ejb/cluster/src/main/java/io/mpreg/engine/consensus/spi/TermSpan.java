package io.mpreg.engine.consensus.spi;

import io.mpreg.wire.bin.BinaryReader;
import io.mpreg.wire.bin.BinaryWriter;
import java.util.List;

/**
 * Consecutive log entries of one term, both indexes included.
 *
 * @param election the random number that the term's leader has put into its first entry; 0 if it is
 *     unknown
 */
public record TermSpan(int term, long election, long from, long to) {

    /** Returns the span of one entry. */
    public static TermSpan of(int term, long index) {
        return new TermSpan(term, 0, index, index);
    }

    /** Returns the spans of a log without the entries after an index. */
    public static List<TermSpan> upTo(long index, List<TermSpan> spans) {
        return spans.stream()
                .filter(span -> span.from <= index)
                .map(span -> span.to <= index ? span : span.endingAt(index))
                .toList();
    }

    public TermSpan endingAt(long index) {
        return new TermSpan(term, election, from, index);
    }

    /** Returns whether the two spans show that their term was won twice. */
    public boolean isRivalOf(TermSpan other) {
        return term == other.term
                && election != other.election
                && election != 0
                && other.election != 0;
    }

    /** Returns whether no log can have both spans, because its terms never fall. */
    public boolean excludes(TermSpan other) {
        return (term < other.term && to >= other.from) || (other.term < term && other.to >= from);
    }

    /** Writes spans as the last field of a record, which is absent if there are none. */
    public static void writeLast(BinaryWriter out, List<TermSpan> spans) {
        if (!spans.isEmpty()) {
            out.list(
                    spans,
                    (span, into) ->
                            into.number(span.term)
                                    .number(span.election)
                                    .number(span.from)
                                    .number(span.to));
        }
    }

    public static List<TermSpan> readLast(BinaryReader in) {
        return in.hasMoreFields()
                ? in.list(
                        one ->
                                new TermSpan(
                                        (int) one.number(),
                                        one.number(),
                                        one.number(),
                                        one.number()))
                : List.of();
    }
}
