package io.mpreg.api.cdi.outbox;

import java.util.List;

/** A range of the column {@code SEQ}, without its lower end. */
record Span(long after, long through) {

    static final Span ALL = new Span(Long.MIN_VALUE, Long.MAX_VALUE);

    /** Returns the condition for its rows, and adds its values. */
    String condition(List<Object> values) {
        values.add(after);
        values.add(through);
        return "SEQ > ? AND SEQ <= ?";
    }
}
