package io.mpreg.api.cdi.method;

import io.mpreg.api.cdi.bean.BeanMethod;
import io.mpreg.api.cdi.definition.DefinitionErrors;
import io.mpreg.api.queue.MpregConsumer;
import io.mpreg.api.selector.MpregSelector;
import io.mpreg.api.spi.NodeRegistry;
import io.mpreg.api.topic.MpregSubscribe;
import io.mpreg.wire.text.HyphenatedNames;

/** The {@link MpregSelector} of a method. */
final class DeclaredSelector {

    private DeclaredSelector() {}

    /** Returns the text of a method's selector; empty for none. */
    static String of(BeanMethod found) {
        MpregSelector selector = found.read(MpregSelector.class);
        return selector == null ? "" : selector.value();
    }

    /**
     * Refuses a selector on a method that it cannot act on, and a malformed one if a node shares
     * this application's classes and runs already.
     *
     * @param mistakes takes a selector that is valid, but can never match
     */
    static void check(BeanMethod found, DefinitionErrors problems, DefinitionErrors mistakes) {
        HyphenatedNames.mistake(of(found))
                .ifPresent(text -> mistakes.add(MpregSelector.class, found.method(), text));
        if (found.has(MpregSelector.class)
                && !found.has(MpregSubscribe.class)
                && !found.has(MpregConsumer.class)) {
            problems.add(
                    MpregSelector.class,
                    found.method(),
                    "the method has neither @MpregSubscribe nor @MpregConsumer; add one");
        }
        if (found.has(MpregSelector.class)) {
            problems.check(
                    MpregSelector.class,
                    found.method(),
                    () ->
                            NodeRegistry.current()
                                    .ifPresent(node -> node.checkSelector("value", of(found))));
        }
    }
}
