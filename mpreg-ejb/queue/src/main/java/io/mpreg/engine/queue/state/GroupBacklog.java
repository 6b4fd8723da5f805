package io.mpreg.engine.queue.state;

import io.mpreg.wire.text.LogText;

/**
 * The group that fills most of a queue which has several.
 *
 * @param messages its messages that count towards the queue's depth
 * @param fill the share of the queue's room that all groups use
 */
public record GroupBacklog(String group, long messages, double fill) {

    /** Returns the cause and the remedy, for a refusal or an alert. */
    public String describe() {
        return (group.isEmpty() ? "the default group" : "group '" + LogText.of(group) + "'")
                + " has yet to process "
                + messages
                + " of its messages; repair or add consumers of that group, or stop them and run 'mpreg queue rm-group'";
    }
}
