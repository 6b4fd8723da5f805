package io.mpreg.api.cdi.sender;

import io.mpreg.api.MpregRequestException;
import io.mpreg.api.cdi.expression.KeyExpression;
import io.mpreg.api.edition.Edition;
import io.mpreg.wire.name.NameGrammar;
import io.mpreg.wire.name.TopicGrammar;
import java.io.Serializable;

/** The queue or topic of a sender, checked against its type. Immutable. */
public final class SenderTarget implements Serializable {

    private static final long serialVersionUID = 1L;

    private final String name;
    private final boolean topic;
    private final Class<?> type;
    private final transient KeyExpression expression;

    /**
     * Checks a target.
     *
     * @throws MpregRequestException if the name is invalid, or needs a property that the type lacks
     */
    public SenderTarget(String name, boolean topic, Class<?> type) {
        this.name = name;
        this.topic = topic;
        this.type = type;
        if (!topic) {
            if (name.contains("{")) {
                throw MpregRequestException.field(
                        "value",
                        "a queue has one name; use @MpregTopic and bind the queues, or write ${key} for a configuration key");
            }
            NameGrammar.checkQueue(name);
        }
        try {
            expression = KeyExpression.ofValue(name, type);
        } catch (IllegalArgumentException e) {
            throw MpregRequestException.field("value", String.valueOf(e.getMessage()));
        }
        if (topic) {
            TopicGrammar.checkTopic(expression.segments(new Object[1]));
        }
    }

    boolean isTopic() {
        return topic;
    }

    /** Returns whether the name has parts of the value. */
    boolean hasParts() {
        return name.contains("{");
    }

    String nameFor(Object value, Edition edition) {
        return topic ? expression.topic(new Object[] {value}, this::toString, edition) : name;
    }

    private Object readResolve() {
        return new SenderTarget(name, topic, type);
    }

    @Override
    public String toString() {
        return (topic ? "topic " : "queue ") + name;
    }
}
