package io.mpreg.engine.selector;

import io.mpreg.api.Headers;
import io.mpreg.api.Ulid;
import io.mpreg.api.spi.Advice;
import io.mpreg.wire.text.HyphenatedNames;
import java.util.Map;
import java.util.Optional;
import org.apache.activemq.artemis.selector.filter.BooleanExpression;
import org.apache.activemq.artemis.selector.filter.FilterException;
import org.jspecify.annotations.Nullable;

/**
 * A condition on the headers of a message, such as {@code region = 'eu' AND amount > 100}.
 * Selectors are equal if their texts are.
 *
 * <p><b>Threads.</b> Immutable.
 */
public final class MessageSelector {

    /** The selector of a blank text, which matches every message. */
    public static final MessageSelector ALL =
            new MessageSelector("", null, Map.of(), Optional.empty());

    private final String text;
    private final @Nullable BooleanExpression condition;
    private final Map<String, Integer> slots;
    private final Optional<RequiredValue> required;

    private MessageSelector(
            String text,
            @Nullable BooleanExpression condition,
            Map<String, Integer> slots,
            Optional<RequiredValue> required) {
        this.required = required;
        this.text = text;
        this.condition = condition;
        this.slots = slots;
    }

    /**
     * Parses a selector; a blank text is {@link #ALL}.
     *
     * @param field the field that an error names
     * @throws io.mpreg.api.MpregRequestException {@link io.mpreg.api.ErrorCode#BAD_SELECTOR} with
     *     the details {@code field}, {@code position} and {@code reason}
     */
    public static MessageSelector parse(String field, String text) {
        if (text.isBlank()) {
            return ALL;
        }
        SelectorGrammar grammar = new SelectorGrammar(new SelectorTokens(field, text));
        BooleanExpression condition = grammar.selector();
        HyphenatedNames.advice(text).ifPresent(advice -> Advice.warn("in a selector, " + advice));
        return new MessageSelector(text.strip(), condition, grammar.slots(), grammar.required());
    }

    /** Parses a selector, if there is one; otherwise returns {@link #ALL}. */
    public static MessageSelector parse(String field, Optional<String> text) {
        return parse(field, text.orElse(""));
    }

    /**
     * Returns whether the condition is true for a message, and neither false nor unknown. It never
     * throws, and takes a time that is linear in the size of the headers.
     *
     * @param sentAt the time of the send, in milliseconds since the epoch
     * @param priority the priority as queues have it, where 0 is normal
     */
    public boolean matches(Ulid id, long sentAt, int priority, Headers headers) {
        try {
            return condition == null
                    || condition.matches(new MessageFields(slots, id, sentAt, priority, headers));
        } catch (FilterException e) {
            throw new AssertionError("only a selector on the body can fail", e);
        }
    }

    /** Returns a value that every matching message has, if the text demands one. */
    public Optional<RequiredValue> required() {
        return required;
    }

    /** Returns whether the text names a header. */
    public boolean names(String header) {
        return slots.containsKey(header);
    }

    /** Returns whether this is {@link #ALL}. */
    public boolean isAll() {
        return condition == null;
    }

    /** Returns the text without the blanks around it; empty for {@link #ALL}. */
    public String text() {
        return text;
    }

    /** Returns the text, unless this is {@link #ALL}. */
    public Optional<String> optionalText() {
        return isAll() ? Optional.empty() : Optional.of(text);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof MessageSelector that && text.equals(that.text);
    }

    @Override
    public int hashCode() {
        return text.hashCode();
    }

    @Override
    public String toString() {
        return text;
    }
}
