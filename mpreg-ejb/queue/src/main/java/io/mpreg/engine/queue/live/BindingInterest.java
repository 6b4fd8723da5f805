package io.mpreg.engine.queue.live;

import io.mpreg.api.Guarantee;
import io.mpreg.api.queue.QueueBinding;
import io.mpreg.api.queue.temporary.TemporaryQueue;
import io.mpreg.api.topic.CopyOptions;
import io.mpreg.engine.route.Interest;
import io.mpreg.engine.route.InterestKind;
import io.mpreg.engine.route.Reach;
import io.mpreg.engine.route.UnifiedMessage;
import io.mpreg.engine.selector.MessageSelector;
import java.util.List;
import java.util.Optional;

/** One pattern of a queue's binding, as registered in the router. */
public record BindingInterest(
        String queue,
        String pattern,
        int priority,
        int weight,
        boolean enabled,
        Optional<Guarantee> guarantee,
        boolean all,
        MessageSelector selector,
        Reach reach)
        implements Interest {

    /**
     * Creates the interests of a binding, one for each pattern; throws if its selector is wrong.
     */
    public static List<BindingInterest> of(QueueBinding binding, Reach reach) {
        MessageSelector selector = MessageSelector.parse("selector", binding.selector());
        return binding.patterns().stream()
                .map(pattern -> of(binding, pattern, selector, reach))
                .toList();
    }

    private static BindingInterest of(
            QueueBinding binding, String pattern, MessageSelector selector, Reach reach) {
        return new BindingInterest(
                binding.queue(),
                pattern,
                binding.priority(),
                binding.weight(),
                binding.enabled(),
                binding.guarantee(),
                binding.all(),
                selector,
                reach);
    }

    @Override
    public InterestKind kind() {
        return InterestKind.QUEUE_BINDING;
    }

    @Override
    public String id() {
        return queue;
    }

    @Override
    public Optional<Guarantee> guaranteeForAll() {
        return all ? guarantee.or(() -> Optional.of(Guarantee.AT_LEAST_ONCE)) : Optional.empty();
    }

    @Override
    public boolean selects(UnifiedMessage publication) {
        return selector.isAll()
                || selector.matches(
                        publication.id(),
                        publication.timestamp(),
                        CopyOptions.in(publication.headers()).priorityFor(publication.priority()),
                        publication.headers());
    }

    @Override
    public boolean isAdditional() {
        return TemporaryQueue.isTemporary(queue);
    }

    @Override
    public Optional<String> remark() {
        return selector.optionalText().map(text -> "only messages with " + text);
    }

    @Override
    public Optional<String> disabled() {
        return enabled ? Optional.empty() : Optional.of("the binding is disabled");
    }

    QueueBinding stored() {
        return new QueueBinding(
                queue,
                List.of(pattern),
                priority,
                weight,
                enabled,
                guarantee,
                all,
                selector.optionalText());
    }
}
