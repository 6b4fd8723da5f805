package io.mpreg.wire.queue;

import io.mpreg.api.MpregRequestException;
import io.mpreg.api.queue.QueueBinding;
import io.mpreg.wire.name.NameGrammar;
import io.mpreg.wire.name.TopicGrammar;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The bindings that an application or a node declares, checked without a node. <b>Not</b>
 * thread-safe.
 */
public final class BindingDeclarations {

    private record Key(String queue, String pattern) {}

    /**
     * The options of a pattern, as a binding without patterns, and the place that declares them.
     */
    private record Options(QueueBinding binding, String source) {}

    private final Map<Key, Options> options = new LinkedHashMap<>();
    private final Set<QueueBinding> all = new LinkedHashSet<>();

    /**
     * Adds a binding, unless it is wrong or contradicts an earlier one.
     *
     * @param source the name of the declaration, for the error of a later one
     * @throws MpregRequestException naming the field
     */
    public void add(QueueBinding binding, String source) {
        check(binding);
        Options mine =
                new Options(
                        new QueueBinding(
                                binding.queue(),
                                List.of(),
                                binding.priority(),
                                binding.weight(),
                                binding.enabled(),
                                binding.guarantee(),
                                binding.all(),
                                binding.selector()),
                        source);
        for (String pattern : binding.patterns()) {
            Options other = options.putIfAbsent(new Key(binding.queue(), pattern), mine);
            if (other != null && !other.binding.equals(mine.binding)) {
                throw MpregRequestException.field(
                        "patterns",
                        other.source
                                + " binds queue '"
                                + binding.queue()
                                + "' to '"
                                + pattern
                                + "' with other options; declare it in one place");
            }
        }
        all.add(binding);
    }

    private static void check(QueueBinding binding) {
        NameGrammar.checkQueue(binding.queue());
        if (binding.queue().startsWith("mpreg.")) {
            throw MpregRequestException.field(
                    "queue", "the queues below 'mpreg.' belong to the node; choose another name");
        }
        if (binding.patterns().isEmpty()) {
            throw MpregRequestException.field("patterns", "there must be at least one");
        }
        binding.patterns().forEach(TopicGrammar::checkPattern);
        if (binding.weight() < 1) {
            throw MpregRequestException.field(
                    "weight", "it must be at least 1, was " + binding.weight());
        }
    }

    /** Returns the bindings in the order of their declaration, each once. */
    public List<QueueBinding> all() {
        return List.copyOf(all);
    }
}
